---
# The minor releases of PostgreSQL, Pgpool-II and pgmahout that the nodes' sources have, node by node:
#   ansible-playbook -i INVENTORY playbooks/rolling_update.yml [--check]
# "pgmahout update" shows them, asks, and runs this. It stops at the first node that is not well; run again it goes on.
- name: See what was asked for
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Refuse the word of the other playbooks
      ansible.builtin.assert:
        that:
          - node is not defined
          - nodes is not defined
        fail_msg: Nothing was changed. All nodes get the same versions; say neither node nor nodes.
        quiet: true

- name: Facts of the machines, the rendered files and the state of the servers
  ansible.builtin.import_playbook: facts.yml

- name: See what comes
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    - name: Ask every node and its package sources
      ansible.builtin.include_role:
        name: update
        tasks_from: look
      vars:
        update_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        update_package: "{{ hostvars[groups['postgres'] | first].pgmahout_package | default('') }}"

    - name: Say where a run of dpkg was cut off
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [pgmahout_interrupted]
      changed_when: false
      loop: "{{ update_nodes | selectattr('interrupted') | map(attribute='node') | list }}"

- name: Complete what was cut off
  hosts: pgmahout_interrupted
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Complete it, with nothing started
      ansible.builtin.include_role:
        name: packages
        tasks_from: debian_interrupted

- name: Say who is updated, and when
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  tasks:
    # apt could not tell what comes as long as something was half installed.
    - name: Ask again after that
      ansible.builtin.include_role:
        name: update
        tasks_from: look
      vars:
        update_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        update_package: "{{ hostvars[groups['postgres'] | first].pgmahout_package | default('') }}"
      when:
        - groups['pgmahout_interrupted'] is defined
        - not ansible_check_mode

    - name: Tell the nodes, in their order
      ansible.builtin.add_host:
        name: "{{ item.node }}"
        groups: [pgmahout_updated]
        update_node: "{{ item }}"
      changed_when: false
      loop: "{{ update_nodes }}"
      loop_control:
        label: "{{ item.node }}"

- name: Update one node after the other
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
    tools_installed_version: >-
      {{ cluster_state_probe.packages['pgmahout-node'] | default(cluster_state_probe.packages.pgmahout | default('')) }}
  roles:
    - role: update
      vars:
        update_cluster: "{{ cluster_facts_result.msg.cluster }}"
        update_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        update_command: "{{ pgmahout_command | default('') }}"

- name: Restart one Pgpool-II after the other
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Restart those that are older than their package
      ansible.builtin.include_role:
        name: pgpool
        tasks_from: renew
      vars:
        pgpool_cluster: "{{ cluster_facts_result.msg.cluster }}"
        pgpool_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        pgpool_address: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node.address }}"
        pgpool_units: "{{ cluster_state_probe.units }}"
        pgpool_renewed: "{{ 'pgpool' in update_node.restarts | default([]) }}"
      when:
        - not ansible_check_mode
        - hostvars['localhost'].update_pools | default([]) | length > 0
