---
__pgbouncer_unit: "{{ pgbouncer_layout.pooler_service }}.service"
__pgbouncer_state: "{{ pgbouncer_units[pgbouncer_layout.pooler_service] | default({}) }}"
__pgbouncer_runs: "{{ __pgbouncer_state.active | default('') in ['active', 'activating', 'reloading'] }}"
__pgbouncer_is_missing: "{{ not __pgbouncer_runs | bool or __pgbouncer_state.file | default('') != 'enabled' }}"
