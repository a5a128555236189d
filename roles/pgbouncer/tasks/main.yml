---
- name: Run PgBouncer
  ansible.builtin.include_tasks: run.yml
  when:
    - pgbouncer_wanted
    - pgbouncer_ready

- name: Stop and disable PgBouncer
  ansible.builtin.systemd:
    name: "{{ __pgbouncer_unit }}"
    state: stopped
    enabled: false
  when:
    - not pgbouncer_wanted
    - __pgbouncer_runs | bool or __pgbouncer_state.file | default('') == 'enabled'
