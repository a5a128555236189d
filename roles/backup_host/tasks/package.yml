---
- name: Look for pgBackRest
  ansible.builtin.command:
    argv: [sh, -c, command -v pgbackrest]
  register: __backup_host_program
  changed_when: false
  failed_when: __backup_host_program.rc | default(1) not in [0, 1, 127]
  check_mode: false

- name: Install pgBackRest
  ansible.builtin.package:
    name: pgbackrest
    update_cache: true
  when: __backup_host_program.rc != 0

- name: Read pgBackRest's version here and on the nodes
  ansible.builtin.command:
    argv: [pgbackrest, version]
  delegate_to: "{{ item }}"
  loop: "{{ [inventory_hostname] + __backup_host_nodes }}"
  register: __backup_host_versions
  changed_when: false

# The role backup brings the other nodes up to the newest.
- name: Check that the versions match
  vars:
    __backup_host_newest: "{{ __backup_host_versions.results[1:] | map(attribute='stdout') | max }}"
  ansible.builtin.assert:
    that: __backup_host_versions.results[0].stdout == __backup_host_newest
    fail_msg: >-
      {{ inventory_hostname }} has {{ __backup_host_versions.results[0].stdout }}, the nodes have {{
      __backup_host_newest }}, and pgBackRest needs the same version on both sides. Install it there
      from the nodes' package source (pgmahout_repository), then run again.
    quiet: true
  when: not ansible_check_mode
