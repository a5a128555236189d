---
- name: Look at the inventory
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tags: [always]
  tasks:
    - name: Expect the nodes in group postgres
      ansible.builtin.assert:
        that:
          - groups['postgres'] | default([]) | length >= 2
        fail_msg: >-
          The inventory has {{ groups['postgres'] | default([]) | length }} host(s) in group "postgres"; a cluster needs
          at least two. Give an inventory with -i, e.g. -i inventories/lab.
        quiet: true

    - name: Expect pgmahout
      ansible.builtin.import_role:
        name: tools
        tasks_from: controller
      vars:
        tools_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}

- name: Ask the machines, render the files, ask the servers
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    # Ansible reads the login's passwords for every task, the roles' own checks included, and of one that it cannot read
    # as a template it shows the whole text.
    - name: Read the passwords of the login
      block:
        - name: See whether Ansible can read them
          ansible.builtin.assert:
            that: inventory_hostname is defined
            quiet: true
          no_log: true
      rescue:
        - name: Say what is wrong with them
          ansible.builtin.fail:
            msg: >-
              Ansible cannot read ansible_password, ansible_become_password or another setting of the login to
              {{ inventory_hostname }}. Most often braces in a password are taken for a reference: write !unsafe before
              it.
          delegate_to: localhost
          become: false

    # As ansible.cfg says, which whoever uses the collection does not have: without it no task becomes another user than
    # root where acl is not installed.
    - name: Send modules through the connection
      ansible.builtin.set_fact:
        ansible_pipelining: true
      when: hostvars[inventory_hostname].ansible_pipelining is not defined

    - name: Gather the machines' facts and render the files
      ansible.builtin.import_role:
        name: cluster_facts
      vars:
        cluster_facts_command: "{{ pgmahout_command | default('') }}"
        cluster_facts_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"

    - name: Load the names of the packages
      ansible.builtin.import_role:
        name: packages
        tasks_from: names
      vars:
        packages_postgresql_version: "{{ cluster_facts_postgresql_version }}"
        packages_pgpool_version: "{{ cluster_facts_pgpool_version }}"
        packages_stack: "{{ cluster_facts_stack | default('pgpool') }}"

    - name: Ask the servers
      ansible.builtin.import_role:
        name: cluster_state
      vars:
        cluster_state_cluster: "{{ cluster_facts_result.msg.cluster }}"
        cluster_state_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        cluster_state_initial_primary: "{{ cluster_facts_initial_primary }}"
        cluster_state_packages: "{{ packages_names }}"
        cluster_state_further_packages: "{{ cluster_facts_further_packages }}"
        cluster_state_ids: >-
          {{ dict(cluster_facts_result.msg.hosts.keys() | zip(cluster_facts_result.msg.hosts.values()
          | map(attribute='node.id'))) }}
        cluster_state_leaving: "{{ pgmahout_leaving | default('') }}"
        cluster_state_converting: "{{ pgmahout_converting | default(false) }}"
        cluster_state_files: >-
          {{ cluster_facts_result.msg.hosts[inventory_hostname].files | map(attribute='destination') | list
          + [cluster_facts_result.msg.hosts[inventory_hostname].layout.postgres_home ~ '/.ssh',
          cluster_facts_result.msg.cluster.postgresql.data_directory | dirname,
          cluster_facts_result.msg.cluster.postgresql.archive_directory,
          cluster_facts_result.msg.hosts[inventory_hostname].layout.state,
          '/etc/systemd/logind.conf.d/pgmahout.conf', '/var/cache/pgmahout/package.sha256', '/usr/bin/pgmahout',
          '/etc/pgmahout/converting',
          '/etc/pgmahout/internal_ports.nft', '/etc/systemd/system/pgmahout-internal-ports.service'] }}
        cluster_state_units:
          - systemd-logind.service
          - chrony.service
          - chronyd.service
          - ntpsec.service
          - ntp.service
          - systemd-timesyncd.service
