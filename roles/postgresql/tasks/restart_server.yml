---
- name: Restart PostgreSQL
  ansible.builtin.systemd:
    name: "{{ __postgresql_unit }}"
    state: restarted
  register: __postgresql_restarted
  failed_when: false # on failure the old files are restored below
  when: not __postgresql_is_run_by_manager | bool

# Restarting the manager's unit would cause a failover.
- name: Have the cluster manager restart PostgreSQL
  ansible.builtin.command:
    argv: ["{{ postgresql_layout.libexec }}/guard", restart]
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  changed_when: true
  failed_when: false # on failure the old files are restored below
  when: __postgresql_is_run_by_manager | bool

- name: Wait for as long as the server replays a backlog
  ansible.builtin.command:
    argv: ["{{ postgresql_layout.libexec }}/guard", replayed]
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  changed_when: false
  failed_when: false # the next task judges
  when: __postgresql_restarted.msg is not defined

- name: Wait until the server answers and, if a standby, streams
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--command=' ~ __postgresql_back_query] }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_back
  changed_when: false
  failed_when: false # "does not stream" and "did not start" are handled separately below
  until: __postgresql_back.stdout | default('') == 't'
  retries: "{{ postgresql_wait_seconds }}"
  delay: 1
  when:
    - not ansible_check_mode
    - __postgresql_restarted.msg is not defined

# Only postgresql.conf: the server has already accepted the access rules in a reload.
- name: Restore the old configuration if PostgreSQL did not start
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: put_back
  vars:
    rendered_files_stage: postgresql
    rendered_files_manifest: "{{ postgresql_manifest }}"
    rendered_files_unit: "{{ __postgresql_unit }}"
    rendered_files_state: restarted
    rendered_files_since: "{{ __postgresql_unit_state.started | default(0) }}"
    rendered_files_which: /postgresql[.]conf$
  when:
    - not ansible_check_mode
    - __postgresql_back.rc | default(1) != 0

- name: Check that a standby streams again
  ansible.builtin.assert:
    that:
      - __postgresql_back.stdout | default('t') == 't'
    fail_msg: >-
      PostgreSQL on {{ inventory_hostname }} was restarted and runs, but does not stream from the primary after
      {{ postgresql_wait_seconds }} s. Its log says why.
    quiet: true
  when: __postgresql_back.rc | default(1) == 0
