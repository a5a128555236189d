---
# Stops a standby permanently, before it is removed from the inventory:
#   ansible-playbook -i INVENTORY playbooks/retire_node.yml -e node=postgres4 [-e confirm=postgres4] [--check]
# Its data stays; the cluster's passwords and keys are deleted from it. Run remove_node.yml next.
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
        membership_leaves: false

- name: Gather facts, render the files and probe the servers
  ansible.builtin.import_playbook: parts/facts.yml

- name: Stop routing clients to the node
  hosts: "postgres:&{{ node | default('localhost') }}"
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check that the backups do not lie on the node
      ansible.builtin.assert:
        that: cluster_facts_node.repository is not defined
        fail_msg: >-
          Nothing was changed. The backups lie on {{ inventory_hostname }}. Name another place, such as
          pgmahout_backup_target: ssh://NODE{{ cluster_facts_node.repository | default('') | dirname }} with a node that
          stays, and run site.yml, which moves them.
        quiet: true

    - name: Detach the node
      ansible.builtin.import_role:
        name: membership
        tasks_from: detach
      vars:
        membership_node: "{{ inventory_hostname }}"
        membership_command: "{{ cluster_facts_binary }}"
        membership_facts: "{{ cluster_facts_machines }}"
        membership_cluster: "{{ cluster_facts_result.msg.cluster }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_backends: "{{ cluster_facts_backends }}"
        membership_fewest_nodes: "{{ cluster_facts_result.msg.stack.fewest_nodes }}"
        membership_number: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node.id }}"
        membership_units: "{{ cluster_state_probe.units }}"

- name: Fence the node
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  roles:
    - role: operation
      vars:
        operation_name: fence
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: ["{{ node }}", --reason, it leaves the cluster]

- name: Stop the node's services
  hosts: "postgres:&{{ node | default('localhost') }}"
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Retire the node
      ansible.builtin.import_role:
        name: membership
        tasks_from: retire
      vars:
        membership_node: "{{ inventory_hostname }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
