---
# Part of every playbook that changes who may log in, before its first change.
- name: Check that no connected client is shut out
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [always]
  tasks:
    - name: Compare the connected clients with the inventory
      ansible.builtin.import_role:
        name: cluster_state
        tasks_from: clients
      vars:
        cluster_state_cluster: "{{ cluster_facts_result.msg.cluster }}"
        cluster_state_layout: "{{ cluster_facts_result.msg.hosts[inventory_hostname].layout }}"
        cluster_state_users: "{{ cluster_facts_result.msg.users }}"
      when:
        - cluster_state_exists
        - not pgmahout_shut_out_clients | default(false) | bool
