---
__haproxy_unit: "{{ haproxy_layout.proxy_service }}.service"
__haproxy_state: "{{ haproxy_units[haproxy_layout.proxy_service] | default({}) }}"
__haproxy_runs: "{{ __haproxy_state.active | default('') in ['active', 'activating', 'reloading'] }}"
# HAProxy's log since the last reload. A container's low limit on open files causes an ALERT but is not fatal, so that
# line is ignored.
__haproxy_said: >-
  {{ __haproxy_log.stdout | default('') | regex_replace('(?s)^.*(Reloading HAProxy|Reexecuting Master process)', '')
  | regex_replace('.*FD limit .* too low.*', '') }}
