---
- name: Copy PgBouncer's configuration
  ansible.builtin.include_role:
    name: rendered_files
  vars:
    rendered_files_stage: pooler
    rendered_files_known: "{{ pgbouncer_files_known }}"
    rendered_files_manifest: "{{ pgbouncer_manifest }}"
    rendered_files_read: >-
      {{ {'restart_pooler': __pgbouncer_state.started, 'reload_pooler': __pgbouncer_state.loaded}
      if __pgbouncer_state.loaded is defined else {} }}

# Other stages write them.
- name: Look for a certificate or password that PgBouncer has not read
  ansible.builtin.command:
    argv: [find, "{{ pgbouncer_layout.etc }}", "(", -name, postgresql.pem, -o, -name, ca.crt,
           -o, -name, pgbouncer_login, ")", -newermt, "@{{ __pgbouncer_state.loaded }}"]
  register: __pgbouncer_newer
  changed_when: __pgbouncer_newer.stdout | length > 0
  check_mode: false
  notify: reload_pooler
  when: __pgbouncer_state.loaded is defined

- name: Apply the changed configuration
  ansible.builtin.meta: flush_handlers

- name: Show what would be started
  ansible.builtin.debug:
    msg: Would start {{ __pgbouncer_unit }}, now and at every boot.
  changed_when: true
  when: ansible_check_mode and __pgbouncer_is_missing | bool

- name: Start PgBouncer, now and at every boot
  ansible.builtin.systemd:
    name: "{{ __pgbouncer_unit }}"
    state: started
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode and __pgbouncer_is_missing | bool
