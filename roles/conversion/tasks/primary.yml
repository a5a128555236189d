---
- name: Restart the primary by a switchover
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['move_primary'] }}"
  changed_when: true
  when: __conversion_is_primary | bool

- name: Clean up after the old stack
  ansible.builtin.command:
    argv: "{{ __conversion_step + ['finish'] }}"
  changed_when: true
