---
# Installs the available minor releases of PostgreSQL, the cluster manager, the proxies and pgmahout, node by node:
#   ansible-playbook -i INVENTORY playbooks/rolling_update.yml [-e with_system=true] [--check]
# with_system also updates the operating system's packages, and reboots where that is needed.
# "pgmahout update" lists them, asks, and runs this. It stops at the first unhealthy node; a second run resumes.
- name: Check the arguments
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Reject variables meant for other playbooks
      ansible.builtin.assert:
        that:
          - node is not defined
          - nodes is not defined
        fail_msg: Nothing was changed. All nodes get the same versions; do not pass node or nodes.
        quiet: true

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Find available updates
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Query every node and its package sources
      ansible.builtin.include_role:
        name: update
        tasks_from: look
      vars:
        update_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        update_system: "{{ with_system | default(false) | bool }}"
        update_package: "{{ hostvars[groups['postgres'] | first].pgmahout_package | default('') }}"

    - name: List the nodes where dpkg was interrupted
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [pgmahout_interrupted]
      changed_when: false
      loop: "{{ update_nodes | selectattr('interrupted') | map(attribute='node') | list }}"

- name: Complete interrupted installations
  hosts: pgmahout_interrupted
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Complete the installation without starting services
      ansible.builtin.include_role:
        name: packages
        tasks_from: debian_interrupted

- name: Plan the update order
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    # apt cannot list updates while a package is half installed.
    - name: Query the repaired nodes again
      ansible.builtin.include_role:
        name: update
        tasks_from: look
      vars:
        update_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        update_system: "{{ with_system | default(false) | bool }}"
        update_package: "{{ hostvars[groups['postgres'] | first].pgmahout_package | default('') }}"
      when:
        - groups['pgmahout_interrupted'] is defined
        - not ansible_check_mode

    - name: List the nodes in update order
      ansible.builtin.add_host:
        name: "{{ item.node }}"
        groups: [pgmahout_updated]
        update_node: "{{ item }}"
        update_keeps_primary: "{{ update_in_place }}"
      changed_when: false
      loop: "{{ update_nodes }}"
      loop_control:
        label: "{{ item.node }}"

- name: Check the pgmahout package before any node gets it
  hosts: pgmahout_updated
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check that the package can run
      ansible.builtin.include_role:
        name: tools
        tasks_from: look
      vars:
        tools_package: "{{ pgmahout_package | default('') }}"
      when: update_node.packages | selectattr('name', 'equalto', 'pgmahout-node') | list | length > 0

- name: Update one node at a time
  hosts: pgmahout_updated
  serial: 1
  gather_facts: false
  any_errors_fatal: true
  become: true
  vars:
    # Handlers of the role tools need them, too.
    tools_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
    tools_units: "{{ cluster_state_probe.units }}"
    tools_package: "{{ pgmahout_package | default('') }}"
    tools_installed_version: "{{ cluster_state_probe.packages['pgmahout-node'] | default('') }}"
  roles:
    - role: update
      vars:
        update_cluster: "{{ cluster_facts_result.msg.cluster }}"
        update_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        update_command: "{{ pgmahout_command | default('') }}"
        update_system: "{{ with_system | default(false) | bool }}"

- name: Restart Pgpool-II, one node at a time
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Restart Pgpool-II where its package was updated
      ansible.builtin.include_role:
        name: pgpool
        tasks_from: renew
      vars:
        pgpool_cluster: "{{ cluster_facts_result.msg.cluster }}"
        pgpool_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        pgpool_address: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node.address }}"
        pgpool_backends: "{{ cluster_facts_backends }}"
        pgpool_units: "{{ cluster_state_probe.units }}"
        pgpool_renewed: "{{ 'pgpool' in update_node.restarts | default([]) }}"
      when:
        - not ansible_check_mode
        - hostvars['localhost'].update_pools | default([]) | length > 0

- name: Restart etcd, one member at a time
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Restart etcd where its package was updated
      ansible.builtin.include_role:
        name: etcd
        tasks_from: restart
      vars:
        etcd_cluster: "{{ cluster_facts_result.msg.cluster }}"
        etcd_members: >-
          {{ cluster_facts_result.msg.hosts.values() | selectattr('layout.arbiter_service') | map(attribute='node')
          | list }}
      when:
        - not ansible_check_mode
        - "'etcd' in update_node.restarts | default([])"
