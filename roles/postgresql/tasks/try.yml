---
# A reload does not report an invalid value to the caller, and the next start would fail on every node.
- name: Validate the new configuration without starting the server
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - "{{ lookup('ansible.builtin.file', 'try_configuration') }}"
      - try_configuration
      - "{{ postgresql_layout.postgresql_bin }}"
      - "{{ postgresql_cluster.postgresql.data_directory }}"
      - "-"
    stdin: "{{ __postgresql_configuration.content | string }}"
    stdin_add_newline: false
    chdir: /
  become: true
  become_user: "{{ postgresql_os_user }}"
  register: __postgresql_trial
  changed_when: false
  failed_when: false # the next task fails, and says what to do
  check_mode: false
  no_log: true # the node's journal logs module arguments, and commands in the file may hold keys
  when:
    - __postgresql_configuration.content is defined
    - >-
      __postgresql_known_configuration != __postgresql_configuration.content | string | hash('sha1')
      or postgresql_server.pending_restart | default([]) | length > 0

- name: Check that PostgreSQL would start with the new configuration
  ansible.builtin.assert:
    that:
      - __postgresql_trial.rc | default(0) == 0
    fail_msg: >-
      PostgreSQL would not start with its new configuration, so every node keeps the one that it has: {{
      __postgresql_trial.stderr_lines | default([]) | join(' ') }} Correct pgmahout_postgresql_settings, undo an ALTER
      SYSTEM on {{ inventory_hostname }}, or install what is missing on the nodes; then run again.
    quiet: true
