---
# A restart ends the sessions of its clients. Only a new unit or port needs it.
- name: Restart PgBouncer
  ansible.builtin.systemd:
    name: "{{ __pgbouncer_unit }}"
    state: restarted
    daemon_reload: true
  throttle: 1
  when: __pgbouncer_runs | bool
  listen: restart_pooler

- name: Reload PgBouncer
  ansible.builtin.systemd:
    name: "{{ __pgbouncer_unit }}"
    state: reloaded
  when: __pgbouncer_runs | bool
  listen: reload_pooler
