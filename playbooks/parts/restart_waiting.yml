---
# Part of add_node.yml: if a parameter needs a restart, the primary switches over to a standby and restarts.
- name: Restart the primary if a parameter needs it
  hosts: localhost
  connection: local
  gather_facts: false
  become: false
  vars:
    __restart_primary: "{{ hostvars[groups['postgres'] | first].cluster_state_primary }}"
  tasks:
    - name: Switch over and restart the old primary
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
