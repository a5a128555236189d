---
# Removes a node from the cluster after it was removed from the inventory:
#   ansible-playbook -i INVENTORY playbooks/remove_node.yml -e node=postgres4 [-e confirm=postgres4] [--check --diff]
# Stop the node with retire_node.yml first. For a node that is permanently lost, pass -e node_is_gone=true. Pgpool-II
# restarts on all nodes together, which closes its port for a while; without HAProxy, the virtual IP too.
- name: Ask for confirmation
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars_prompt:
    - name: confirm
      prompt: This removes a node from the cluster. Type its name
      private: false
  tasks:
    - name: Check the node's name
      ansible.builtin.import_role:
        name: membership
        tasks_from: name
      vars:
        membership_node: "{{ node | default('') }}"
        membership_confirm: "{{ confirm }}"
        membership_gone: "{{ node_is_gone | default(false) | bool }}"

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml
  vars:
    pgmahout_leaving: "{{ node }}"

- name: Connected clients
  ansible.builtin.import_playbook: parts/clients.yml

- name: Check the tags
  ansible.builtin.import_playbook: parts/same_tags.yml

- name: Check that nothing depends on the node
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check that the node is down and drop its slot
      ansible.builtin.include_role:
        name: membership
        tasks_from: forget
      vars:
        membership_node: "{{ node }}"
        membership_gone: "{{ node_is_gone | default(false) | bool }}"
        membership_cluster: "{{ cluster_facts_result.msg.cluster }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_primary: "{{ cluster_state_primary }}"
        membership_confirmers: "{{ cluster_facts_confirmers }}"
        membership_slot: "{{ cluster_state_seen.known[node].slot_name }}"
      when: node in cluster_state_seen.missing

# This must run while the cluster description on the nodes still has the host's SSH settings.
- name: Save the SSH settings of the leaving host
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __removal_nodes: "{{ groups['postgres'] | first }}"
    __removal_known: "{{ hostvars[__removal_nodes].cluster_state_seen.known }}"
    __removal_port: "{{ __removal_known[node].controller_port }}"
  tasks:
    - name: Add the leaving host to the in-memory inventory
      ansible.builtin.add_host:
        name: "{{ node }}"
        groups: [pgmahout_left]
        ansible_host: "{{ __removal_known[node].ssh_host }}"
        # Omit the default port, because ~/.ssh/config may set another one.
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

# Clients wait while Pgpool-II is down, so files without node ids are copied while it still runs. Pgpool-II's own files
# contain the ids: after an unplanned restart with them, it would call our services with another node's id.
- name: Node files, except the cluster description
  ansible.builtin.import_playbook: parts/tools.yml
  vars:
    pgmahout_described: [nobody]
  when: not ansible_check_mode

- name: Stop Pgpool-II before the node ids change
  ansible.builtin.import_playbook: parts/pgpool_stop.yml

- name: Cluster description
  ansible.builtin.import_playbook: parts/description.yml

- name: Pgpool-II
  ansible.builtin.import_playbook: parts/pgpool.yml
  vars:
    pgmahout_pgpool_anew: "{{ node in cluster_state_seen.missing }}"

# Fewer nodes may lower max_connections. A standby's value may not be below the primary's, so the primary restarts
# first.
- name: Apply site.yml to all nodes
  ansible.builtin.import_playbook: ../site.yml
  vars:
    pgmahout_leaving: "{{ node }}"
    pgmahout_restart_primary: true

- name: Clean up the removed host
  hosts: pgmahout_left
  gather_facts: false
  become: true
  tasks:
    - name: Revoke the nodes' SSH access
      ansible.builtin.include_role:
        name: membership
        tasks_from: left
      vars:
        membership_layout: >-
          {{ hostvars[groups['postgres'] | first].cluster_facts_result.msg.hosts[groups['postgres'] | first].layout }}
