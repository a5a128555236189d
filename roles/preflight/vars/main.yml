---
__preflight_supported:
  Debian: ["12", "13"]
  Ubuntu: ["22", "24"]
  AlmaLinux: ["9"]
  Rocky: ["9"]
  RedHat: ["9"]
  CentOS: ["9"]
  OracleLinux: ["9"]
# Their libraries are too old for the packages that pgmahout builds on Debian 12.
__preflight_older:
  Debian: ["11"]
  AlmaLinux: ["8"]
  Rocky: ["8"]
  RedHat: ["8"]
  CentOS: ["8"]
  OracleLinux: ["8"]
__preflight_facts: "{{ ansible_play_hosts | map('extract', hostvars, 'ansible_facts') | list }}"
__preflight_machine_ids: >-
  {{ ansible_play_hosts | map('extract', hostvars, ['cluster_state_probe', 'machine_id']) | list }}
__preflight_host_names: "{{ __preflight_facts | map(attribute='fqdn') | list }}"
__preflight_clocks: "{{ __preflight_facts | map(attribute='date_time.epoch') | map('int') | list }}"
__preflight_addresses: >-
  {{ ansible_facts['all_ipv4_addresses'] | default([]) + ansible_facts['all_ipv6_addresses'] | default([]) }}
# If one of our nodes holds the VIP, it is the leader. Any other holder is a conflict.
__preflight_vip_is_ours: >-
  {{ preflight_cluster.vip in (__preflight_facts | map(attribute='all_ipv4_addresses', default=[]) | flatten
  + __preflight_facts | map(attribute='all_ipv6_addresses', default=[]) | flatten) }}
__preflight_proxy_ports: >-
  {{ preflight_cluster.proxy | default({}) | dict2items | selectattr('key', 'search', '_port$')
  | map(attribute='value') | list }}
__preflight_monitoring_ports: >-
  {{ preflight_cluster.monitoring | default({}) | dict2items | selectattr('key', 'search', '_port$')
  | map(attribute='value') | list }}
__preflight_patroni_ports: "{{ (preflight_cluster.patroni | default({})).values() | list }}"
__preflight_tcp_ports: >-
  {{ [preflight_cluster.postgresql.port] + (__preflight_patroni_ports or [preflight_cluster.pgpool.port,
  preflight_cluster.pgpool.pcp_port, preflight_cluster.pgpool.watchdog_port]) + __preflight_proxy_ports
  + __preflight_monitoring_ports }}
__preflight_ports: >-
  {{ __preflight_tcp_ports | map('string') | map('regex_replace', '$', '/tcp') | list
  + ([] if __preflight_patroni_ports else [preflight_cluster.pgpool.heartbeat_port ~ '/udp']) }}
# The host may have an etcd or a Patroni of its own.
__preflight_ours: >-
  {{ ['postgres', 'postmaster', 'pgpool'] + preflight_probe.units | default({}) | dict2items
  | selectattr('key', 'in', ['pgmahout-etcd', 'pgmahout-patroni']) | selectattr('value.active', 'match', 'activ')
  | map(attribute='key') | map('replace', 'pgmahout-', '') | list }}
# The host may have an HAProxy of its own.
__preflight_proxy_runs: >-
  {{ ((preflight_probe.units | default({}))['pgmahout-proxy'] | default({})).active | default('') == 'active' }}
__preflight_ours_of_proxy: "{{ ['guard'] + (['haproxy'] if __preflight_proxy_runs | bool else []) }}"
# The host may have these of its own, too. The kernel cuts a process's name after 15 letters.
__preflight_ours_of_monitoring: >-
  {{ ['prometheus', 'prometheus-node', 'prometheus-post', 'prometheus-aler']
  if ((preflight_probe.units | default({}))['pgmahout-node-exporter'] | default({})).active | default('') == 'active'
  else [] }}
__preflight_taken: >-
  {%- set taken = [] -%}
  {%- for socket in preflight_probe.listening -%}
  {%- if socket.port ~ '/' ~ socket.protocol in __preflight_ports and socket.process
  not in (__preflight_ours_of_proxy if socket.port in __preflight_proxy_ports else __preflight_ours_of_monitoring
  if socket.port in __preflight_monitoring_ports else __preflight_ours) -%}
  {%- set _ = taken.append(socket.port ~ '/' ~ socket.protocol ~ ' by ' ~ (socket.process or 'an unknown process')) -%}
  {%- endif -%}
  {%- endfor -%}
  {{- taken | unique -}}
__preflight_short_of_space: >-
  {{ preflight_probe.free_mb | dict2items | selectattr('value', 'lt', preflight_minimum_free_mb) |
  map(attribute='key') | list }}
