---
# Pgpool-II cannot authenticate with an MD5 hash, and postgresql_user keeps an MD5 hash if the password is unchanged.
- name: Show which passwords would be converted to SCRAM
  ansible.builtin.debug:
    msg: >-
      Would store for SCRAM, not for MD5: the passwords of {{ __postgresql_md5_users | map(attribute='name')
      | join(', ') }}
  changed_when: true
  when: ansible_check_mode

- name: Store MD5 passwords as SCRAM verifiers
  ansible.builtin.command:
    argv: "{{ __postgresql_plain_psql + ['--set=ON_ERROR_STOP=1'] }}"
    stdin: |
      ALTER ROLE "{{ item.name | replace('"', '""') }}" PASSWORD '{{ item.password | string | replace("'", "''") }}';
    chdir: /
  environment:
    PGCLIENTENCODING: UTF8
    PGOPTIONS: "{{ __postgresql_silent_options }}"
  become: true
  become_user: "{{ postgresql_os_user }}"
  loop: "{{ __postgresql_md5_users }}"
  loop_control:
    label: "{{ item.name }}"
  changed_when: true
  no_log: "{{ postgresql_secure_logging }}"
