---
__haproxy_unit: "{{ haproxy_layout.proxy_service }}.service"
__haproxy_state: "{{ haproxy_units[haproxy_layout.proxy_service] | default({}) }}"
__haproxy_runs: "{{ __haproxy_state.active | default('') in ['active', 'activating', 'reloading'] }}"
# HAProxy's log since the last reload, without two ALERTs that say nothing about the configuration:
# - a container's limit on open files is low;
# - a backend is empty, as primary_here is on every standby.
__haproxy_said: >-
  {{ __haproxy_log.stdout | default('') | regex_replace('(?s)^.*(Reloading HAProxy|Reexecuting Master process)', '')
  | regex_replace('.*(FD limit .* too low|has no server available).*', '') }}
__haproxy_loaded: Loading success|worker .*forked
# Later ALERTs come from a worker that runs with the new configuration.
__haproxy_refused: "{{ 'ALERT' in __haproxy_said and __haproxy_said is not search(__haproxy_loaded) }}"
