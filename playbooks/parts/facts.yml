---
- name: Check the inventory
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tags: [always]
  tasks:
    - name: Check that the group postgres has at least two hosts
      ansible.builtin.assert:
        that:
          - groups['postgres'] | default([]) | length >= 2
        fail_msg: >-
          The inventory has {{ groups['postgres'] | default([]) | length }} host(s) in group "postgres"; a cluster needs
          at least two. Give an inventory with -i, e.g. -i inventories/lab.
        quiet: true

    - name: Check that pgmahout is installed
      ansible.builtin.import_role:
        name: tools
        tasks_from: controller
      vars:
        tools_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}

- name: Gather facts, render the files and probe the servers
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    # Ansible reads the login passwords for every task, including the roles' argument checks. If a password is an
    # invalid template, Ansible prints it in full.
    - name: Read the login passwords
      block:
        - name: Check that Ansible can read the login passwords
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

    # ansible.cfg sets this too, but users of the collection do not have that file. Without pipelining, a task can
    # become only root on a host without the package acl.
    - name: Enable pipelining
      ansible.builtin.set_fact:
        ansible_pipelining: true
      when: hostvars[inventory_hostname].ansible_pipelining is not defined

    - name: Gather the machines' facts and render the files
      ansible.builtin.import_role:
        name: cluster_facts
      vars:
        cluster_facts_command: "{{ pgmahout_command | default('') }}"
        cluster_facts_secure_logging: "{{ pgmahout_secure_logging | default(true) | bool }}"

    - name: Load the package names
      ansible.builtin.import_role:
        name: packages
        tasks_from: names
      vars:
        packages_postgresql_version: "{{ cluster_facts_postgresql_version }}"
        packages_pgpool_version: "{{ cluster_facts_pgpool_version }}"
        packages_stack: "{{ cluster_facts_stack | default('pgpool') }}"

    - name: Probe the servers
      ansible.builtin.import_role:
        name: cluster_state
      vars:
        cluster_state_cluster: "{{ cluster_facts_result.msg.cluster }}"
        cluster_state_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        cluster_state_initial_primary: "{{ cluster_facts_initial_primary }}"
        cluster_state_packages: "{{ packages_names }}"
        cluster_state_further_packages: >-
          {{ cluster_facts_further_packages + cluster_facts_extension_packages.values() | list }}
        cluster_state_ids: >-
          {{ dict(cluster_facts_result.msg.hosts.keys() | zip(cluster_facts_result.msg.hosts.values()
          | map(attribute='node.id'))) }}
        cluster_state_leaving: "{{ pgmahout_leaving | default('') }}"
        cluster_state_stack: "{{ cluster_facts_stack }}"
        cluster_state_converting: "{{ pgmahout_converting | default(false) }}"
        cluster_state_files: >-
          {{ cluster_facts_result.msg.hosts[inventory_hostname].files | map(attribute='destination') | list
          + cluster_facts_extension_packages | list
          + [cluster_facts_result.msg.hosts[inventory_hostname].node.repository | default('')] | select | list
          + [cluster_facts_result.msg.hosts[inventory_hostname].layout.postgres_home ~ '/.ssh',
          cluster_facts_result.msg.cluster.postgresql.data_directory | dirname,
          cluster_facts_result.msg.cluster.postgresql.archive_directory,
          cluster_facts_result.msg.hosts[inventory_hostname].layout.state,
          '/etc/systemd/logind.conf.d/pgmahout.conf', '/var/cache/pgmahout/package.sha256', '/usr/bin/pgmahout',
          '/etc/pgmahout/converting', '/var/lib/pgmahout/upgrade.json', '/var/lib/pgmahout/witness.json',
          '/var/lib/pgmahout/new_site', '/var/lib/pgmahout/own_repository',
          '/etc/pgmahout/internal_ports.nft', '/etc/systemd/system/pgmahout-internal-ports.service'] }}
        cluster_state_units:
          - systemd-logind.service
          - chrony.service
          - chronyd.service
          - ntpsec.service
          - ntp.service
          - systemd-timesyncd.service
      when: not uninstall_skips_probe | default(false)

    - name: Add the packages of the extensions that this node lacks
      ansible.builtin.set_fact:
        cluster_facts_further_packages: >-
          {{ (cluster_facts_further_packages + cluster_facts_extension_packages | dict2items
          | rejectattr('key', 'in', cluster_state_probe.files) | map(attribute='value') | list) | unique | list }}
      when:
        - cluster_facts_extension_packages | length > 0
        - not uninstall_skips_probe | default(false)

    # The nodes keep files of both versions, which would go stale.
    - name: Check that no upgrade to another major version is open
      ansible.builtin.assert:
        that: "'/var/lib/pgmahout/upgrade.json' not in cluster_state_probe.files"
        fail_msg: >-
          Nothing was changed. An upgrade to another major version is open on {{ inventory_hostname }}. End it first,
          with pgmahout upgrade finish or pgmahout upgrade cancel.
        quiet: true
      when:
        - not upgrade_may_be_open | default(false)
        - not uninstall_skips_probe | default(false)
