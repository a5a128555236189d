---
# A standby's pgBackRest talks to the primary's, and only to the same version. A later node has a newer one.
- name: Read pgBackRest's version
  ansible.builtin.command:
    argv: [pgbackrest, version]
  register: backup_version
  changed_when: false
  check_mode: false

- name: Update pgBackRest where another node has a newer one
  ansible.builtin.package: # noqa: package-latest
    name: pgbackrest
    state: latest
    update_cache: true
  when: >-
    ansible_play_hosts | map('extract', hostvars) | selectattr('backup_version.stdout', 'defined')
    | map(attribute='backup_version.stdout') | select('version', backup_version.stdout, '>') | list | length > 0
