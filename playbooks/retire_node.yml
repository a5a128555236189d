---
# A standby is stopped for good, before it is taken out of the inventory:
#   ansible-playbook -i INVENTORY playbooks/retire_node.yml -e node=postgres4 [-e confirm=postgres4] [--check]
# Its data stay as they are; the cluster's passwords and keys go. What follows is remove_node.yml.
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
        membership_leaves: false

- name: Facts of the machines, the rendered files and the state of the servers
  ansible.builtin.import_playbook: facts.yml

- name: Send nobody there any more
  hosts: "postgres:&{{ node | default('localhost') }}"
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Detach it
      ansible.builtin.import_role:
        name: membership
        tasks_from: detach
      vars:
        membership_node: "{{ inventory_hostname }}"
        membership_command: "{{ cluster_facts_binary }}"
        membership_facts: "{{ cluster_facts_machines }}"
        membership_cluster: "{{ cluster_facts_result.msg.cluster }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_number: "{{ cluster_facts_result.msg.hosts[inventory_hostname].node.id }}"
        membership_units: "{{ cluster_state_probe.units }}"

- name: Stop its PostgreSQL and keep it down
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

- name: Stop its services
  hosts: "postgres:&{{ node | default('localhost') }}"
  gather_facts: false
  any_errors_fatal: true
  become: true
  tasks:
    - name: Retire it
      ansible.builtin.import_role:
        name: membership
        tasks_from: retire
      vars:
        membership_node: "{{ inventory_hostname }}"
        membership_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        membership_manifest: "{{ cluster_facts_result.msg.hosts[inventory_hostname].files }}"
