---
- name: List the roles that the new rules refuse for their attributes
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--set=ON_ERROR_STOP=1', '--set=groups=' ~ __postgresql_refused_groups | to_json,
           '--set=own=' ~ __postgresql_own_roles | to_json] }}"
    stdin: "{{ __postgresql_shut_out_query }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_shut_out
  changed_when: false
  failed_when: false # a server whose logins are broken needs the new files all the more
  check_mode: false

- name: Say who will be shut out
  ansible.builtin.debug:
    msg: "{{ __postgresql_shut_out.stdout_lines }}"
  when: __postgresql_shut_out.stdout | default('') | length > 0
