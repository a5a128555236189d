---
- name: Restart one member after the other
  ansible.builtin.command:
    argv: "{{ __etcd_script + ['restart'] }}"
  changed_when: true
  throttle: 1
