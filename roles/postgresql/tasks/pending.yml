---
- name: Ask the server for pending restarts and configuration errors
  ansible.builtin.command:
    argv: "{{ __postgresql_psql + ['--command=select pg_sleep(0.5)', '--command=' ~ __postgresql_files_query] }}"
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_files
  changed_when: false
  check_mode: false
  when: postgresql_reloaded is defined or postgresql_server.pending_restart | length > 0

- name: Record the pending parameters and errors
  ansible.builtin.set_fact:
    postgresql_pending: "{{ __postgresql_seen.pending }}"
    postgresql_errors: "{{ __postgresql_seen.errors }}"
  vars:
    __postgresql_seen: >-
      {{ (__postgresql_files.stdout_lines | default([]) | last | default('{"pending": [], "errors": []}')) |
      from_json }}

# PostgreSQL keeps the old values when a file is wrong, and only its log says so.
- name: Restore the old files if the server rejected the new ones
  ansible.builtin.include_role:
    name: rendered_files
    tasks_from: put_back
  vars:
    rendered_files_stage: postgresql
    rendered_files_manifest: "{{ postgresql_manifest }}"
    rendered_files_unit: "{{ __postgresql_unit }}"
    rendered_files_state: reloaded
    rendered_files_problem: "{{ postgresql_errors | join('; ') }}"
    rendered_files_since: "{{ __postgresql_unit_state.loaded | default(0) }}"
  when: postgresql_errors | length > 0

- name: Check that the server accepts its files
  ansible.builtin.assert:
    that:
      - postgresql_errors | length == 0
    fail_msg: "{{ rendered_files_refused | default('') }}"
    quiet: true

- name: Decide the order of the restarts
  pgmahout_decide:
    question: restarts
    of_nodes: postgresql_pending
    optional: true
    given:
      primary: "{{ postgresql_primary }}"
      restart_primary: "{{ postgresql_restart_primary | bool }}"
  register: __postgresql_turns

- name: List the parameters that need a restart of the primary
  ansible.builtin.debug:
    msg: >-
      {{ __postgresql_waiting | map(attribute='name') | join(', ') }} will take effect on the primary
      {{ postgresql_primary }} when it restarts, which interrupts writes for some seconds. Run again with
      -e pgmahout_restart_primary=true to do it now.{{
      ' Until then the standbys keep the old values too, because theirs may not be lower.'
      if __postgresql_turns.lowered else '' }}
  vars:
    __postgresql_waiting: "{{ hostvars[postgresql_primary].postgresql_pending | default([]) }}"
  run_once: true
  when:
    - __postgresql_waiting | length > 0
    - not postgresql_restart_primary

# Every node runs every iteration, and only the selected node acts. That keeps the order of the list; with the condition
# on the include itself, nodes would go in the order in which they answered.
- name: Restart PostgreSQL, one node at a time
  ansible.builtin.include_tasks: turn.yml
  loop: "{{ __postgresql_turns.order }}"
  loop_control:
    loop_var: postgresql_turn
