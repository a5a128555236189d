---
- name: Read the note of an earlier run
  ansible.builtin.command:
    argv: [sh, -c, 'test ! -e "$0" || { echo begun; cat "$0"; }', "{{ __uninstall_note }}"]
  register: __uninstall_noted
  changed_when: false
  check_mode: false

- name: Look for pgmahout
  ansible.builtin.stat:
    path: /etc/pgmahout/cluster.json
    get_checksum: false
  register: __uninstall_description

- name: Record what an earlier run has chosen
  ansible.builtin.set_fact:
    uninstall_begun: "{{ __uninstall_notes | length > 0 }}"
    uninstall_kept: "{{ __uninstall_notes | reject('equalto', 'begun') | first | default('') }}"
  vars:
    __uninstall_notes: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['__uninstall_noted', 'stdout_lines'])
      | flatten | select | list }}

- name: Check that there is something to remove
  ansible.builtin.assert:
    that: >-
      uninstall_begun or ansible_play_hosts | map('extract', hostvars, ['__uninstall_description', 'stat', 'exists'])
      | select | list | length > 0
    fail_msg: Nothing was changed. pgmahout is not set up on these hosts, or was removed already.
    quiet: true
  run_once: true
