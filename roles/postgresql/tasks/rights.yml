---
- name: Make the readers and writers members of their databases' groups
  ansible.builtin.command:
    argv: "{{ __postgresql_script }}"
    stdin: "{{ lookup('ansible.builtin.file', 'groups.sql') }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_groups
  changed_when: __postgresql_groups.stdout | default('') | length > 0
  check_mode: false # the script only lists what it would do

- name: Give the readers and writers their rights
  ansible.builtin.command:
    argv: >-
      {{ __postgresql_script + ["--dbname=dbname='" ~ item | replace(__postgresql_backslash, __postgresql_backslash * 2)
      | replace("'", __postgresql_backslash ~ "'") ~ "'"] }}
    stdin: |
      SELECT statement FROM (
      {{ lookup('ansible.builtin.file', 'rights.sql') }}) AS statements ORDER BY 1;
      \if :runs
      \gexec
      \endif
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_rights
  changed_when: __postgresql_rights.stdout | default('') | length > 0
  check_mode: false # the script only lists what it would do
  environment:
    PGCLIENTENCODING: UTF8
  loop: "{{ __postgresql_with_rights }}"
  failed_when: >-
    __postgresql_rights.rc != 0 and not (ansible_check_mode and 'does not exist' in __postgresql_rights.stderr)
