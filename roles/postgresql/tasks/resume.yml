---
- name: Resume automatic failover
  ansible.builtin.include_role:
    name: operation
    apply: {delegate_to: localhost, become: false}
  vars:
    operation_name: resume
    operation_words: []
    operation_command: "{{ postgresql_command }}"
