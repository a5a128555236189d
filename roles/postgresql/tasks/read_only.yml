---
- name: Say whether the sessions of the applications' users begin read-only
  ansible.builtin.command:
    argv: >-
      {{ __postgresql_psql + ['--set=ON_ERROR_STOP=1', '--set=held=' ~ postgresql_read_only | bool,
      '--set=users=' ~ postgresql_cluster.postgresql.users | to_json] }}
    stdin: "{{ lookup('ansible.builtin.file', 'read_only.sql') }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  environment:
    PGCLIENTENCODING: UTF8
  changed_when: true
