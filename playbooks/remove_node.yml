---
# A node that was taken out of the inventory is taken out of the cluster:
#   ansible-playbook -i INVENTORY playbooks/remove_node.yml -e node=postgres4 [-e confirm=postgres4] [--check --diff]
# It was stopped by retire_node.yml before; one that will never answer again is said to be: -e node_is_gone=true.
# All Pgpool-II are stopped and started together: the virtual IP is away for as long as they elect a leader.
- name: Ask for the name
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars_prompt:
    - name: confirm
      prompt: "This takes a node away. Type its name"
      private: false
  tasks:
    - name: See whether it is the one
      ansible.builtin.import_role:
        name: membership
        tasks_from: name
      vars:
        membership_node: "{{ node | default('') }}"
        membership_confirm: "{{ confirm }}"
        membership_gone: "{{ node_is_gone | default(false) | bool }}"

- name: Facts of the machines, the rendered files and the state of the servers
  ansible.builtin.import_playbook: facts.yml
  vars:
    pgmahout_leaving: "{{ node }}"

- name: See that nothing depends on the node any more
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Forget it
      ansible.builtin.include_role:
        name: membership
        tasks_from: forget
      vars:
        membership_node: "{{ node }}"
        membership_gone: "{{ node_is_gone | default(false) | bool }}"
        membership_cluster: "{{ cluster_facts_result.msg.cluster }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_primary: "{{ cluster_state_primary }}"
        membership_slot: "{{ cluster_state_seen.known[node].slot_name }}"
      when: node in cluster_state_seen.missing

# While the nodes' description still says how it is reached.
- name: Remember the host that leaves
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __removal_nodes: "{{ groups['postgres'] | first }}"
    __removal_known: "{{ hostvars[__removal_nodes].cluster_state_seen.known }}"
    __removal_port: "{{ __removal_known[node].controller_port }}"
  tasks:
    - name: Remember how it is reached
      ansible.builtin.add_host:
        name: "{{ node }}"
        groups: [pgmahout_left]
        ansible_host: "{{ __removal_known[node].ssh_host }}"
        # The usual port is not said, for ~/.ssh/config may know another one.
        ansible_port: "{{ __removal_port if __removal_port | int not in [0, 22] else omit }}"
        ansible_user: "{{ __removal_known[node].ssh_user | default(omit, true) }}"
        ansible_ssh_private_key_file: "{{ __removal_known[node].ssh_private_key_file | default(omit, true) }}"
        ansible_password: "{{ hostvars[__removal_nodes].ansible_password | default(omit) }}"
        ansible_become_password: "{{ hostvars[__removal_nodes].ansible_become_password | default(omit) }}"
        ansible_ssh_common_args: "{{ hostvars[__removal_nodes].ansible_ssh_common_args | default(omit) }}"
        ansible_ssh_extra_args: "{{ hostvars[__removal_nodes].ansible_ssh_extra_args | default(omit) }}"
        ansible_pipelining: true
      no_log: true
      changed_when: false
      when:
        - node in __removal_known
        - not node_is_gone | default(false) | bool

# Clients wait from the stop of Pgpool-II to its start: what does not number the nodes is copied while it still runs.
# Its own files do, and one that restarted by itself with them would call our services with another node's number.
- name: The files of the node but the cluster's description
  ansible.builtin.import_playbook: description.yml
  vars:
    pgmahout_described: [nobody]
  when: not ansible_check_mode

# The number of the one that left may be another server's in the new description, and our services and Pgpool-II must
# mean the same by it.
- name: Stop every Pgpool-II before the nodes get other numbers
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Stop it
      ansible.builtin.include_role:
        name: pgpool
        tasks_from: stop
      vars:
        pgpool_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
      when: node in cluster_state_seen.missing and cluster_facts_result.msg.cluster.patroni is not defined

- name: The cluster's description
  ansible.builtin.import_playbook: description.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: pgpool.yml
  vars:
    pgmahout_pgpool_anew: "{{ node in cluster_state_seen.missing }}"

# With fewer nodes max_connections may be less, which no standby may have before its primary: that one restarts first.
- name: All that every node gets
  ansible.builtin.import_playbook: ../site.yml
  vars:
    pgmahout_leaving: "{{ node }}"
    pgmahout_restart_primary: true

- name: The host that left
  hosts: pgmahout_left
  gather_facts: false
  become: true
  tasks:
    - name: Let the cluster's nodes in no more
      ansible.builtin.include_role:
        name: membership
        tasks_from: left
      vars:
        membership_layout: >-
          {{ hostvars[groups['postgres'] | first].cluster_facts_result.msg.hosts[groups['postgres'] | first].layout }}
