---
- name: Find the missing database locales
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', lookup('ansible.builtin.file', 'make_locales'), 'make_locales', 'look'] + postgresql_locales }}
  register: __postgresql_locales
  changed_when: false
  failed_when: false # the next task fails, and says what to do
  check_mode: false

- name: Check that the node can create the missing locales
  ansible.builtin.assert:
    that:
      - __postgresql_locales.rc == 0
    fail_msg: "{{ __postgresql_no_locale }}"
    quiet: true
