---
# The role creates a missing directory and takes over an empty one owned by root. It refuses one with foreign files.
- name: Inspect the tablespace directories
  ansible.builtin.command:
    argv: >-
      {{ ['sh', '-c', __postgresql_look_at_tablespaces, postgresql_os_user] + postgresql_tablespaces }}
  register: __postgresql_tablespaces
  changed_when: false
  check_mode: false

- name: Check that PostgreSQL can own the tablespace directories
  ansible.builtin.assert:
    that:
      - __postgresql_tablespaces.stdout | length == 0
    fail_msg: >-
      On {{ inventory_hostname }} {{ __postgresql_tablespaces.stdout_lines | join(', ') }} cannot
      be given to PostgreSQL: it is a top-level path, or belongs to another user, or is not empty. Nothing was changed.
      Name a new directory below it in pgmahout_tablespaces or pgmahout_postgresql_wal_directory.
    quiet: true
