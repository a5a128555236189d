---
- name: Read the note of an earlier run
  ansible.builtin.command:
    argv: [sh, -c, 'test ! -e "$0" || { echo begun; cat "$0"; }', "{{ __uninstall_note }}"]
  register: __uninstall_noted
  changed_when: false
  check_mode: false

- name: Record what an earlier run has chosen
  ansible.builtin.set_fact:
    uninstall_begun: "{{ __uninstall_notes | length > 0 }}"
    uninstall_kept: "{{ __uninstall_notes | reject('equalto', 'begun') | first | default('') }}"
  vars:
    __uninstall_notes: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['__uninstall_noted', 'stdout_lines'])
      | flatten | select | list }}
