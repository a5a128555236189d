---
# Part of add_node.yml: for a parameter that waits for a restart the primary gives its place to a standby.
- name: Restart the primary where a parameter waits for it
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __restart_primary: "{{ hostvars[groups['postgres'] | first].cluster_state_primary }}"
  tasks:
    - name: Let a standby take its place
      ansible.builtin.include_role:
        name: operation
      vars:
        operation_name: restart
        operation_command: >-
          {{ pgmahout_command | default('')
          or hostvars[(groups['postgres'] | default([]) + ['localhost']) | first].pgmahout_command | default('') }}
        operation_words: ["{{ __restart_primary }}"]
      when:
        - hostvars[__restart_primary].postgresql_pending | default([]) | length > 0
        - not pgmahout_restart_primary | default(false) | bool
