---
__haproxy_unit: "{{ haproxy_layout.proxy_service }}.service"
__haproxy_state: "{{ haproxy_units[haproxy_layout.proxy_service] | default({}) }}"
__haproxy_runs: "{{ __haproxy_state.active | default('') in ['active', 'activating', 'reloading'] }}"
# Since it was last told to read its configuration. Where a container allows it fewer open files than it may need,
# it calls that an ALERT, and runs.
__haproxy_said: >-
  {{ __haproxy_log.stdout | default('') | regex_replace('(?s)^.*(Reloading HAProxy|Reexecuting Master process)', '')
  | regex_replace('.*FD limit .* too low.*', '') }}
