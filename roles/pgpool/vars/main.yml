---
__pgpool_unit: "{{ pgpool_layout.pgpool_service }}.service"
__pgpool_unit_state: "{{ pgpool_units[pgpool_layout.pgpool_service] | default({}) }}"
# A service that is still starting has read the old files too. A service stopped during the run reads the new ones.
__pgpool_was_running: >-
  {{ not pgpool_anew | bool and __pgpool_unit_state.active | default('') in ['active', 'activating', 'reloading'] }}
__pgpool_some_run: >-
  {{ ansible_play_hosts | map('extract', hostvars, 'pgpool_was_running') | select('true') | list | length > 0 }}
__pgpool_some_do_not: >-
  {{ ansible_play_hosts | map('extract', hostvars, 'pgpool_was_running') | select('false') | list | length > 0 }}
# Before Pgpool-II 4.5 the PCP commands read .pcppass only with -w.
__pgpool_pcp_options:
  - -h
  - 127.0.0.1 # those of 4.7 try only the first address of localhost, which may be ::1
  - -p
  - "{{ pgpool_cluster.pgpool.pcp_port | string }}"
  - -U
  - "{{ pgpool_cluster.pgpool.user }}"
  - -w
__pgpool_watchdog_info: "{{ [pgpool_layout.pcp_bin ~ '/pcp_watchdog_info'] + __pgpool_pcp_options }}"
# The line of this node: name, address, ports, state. The first lines are about the cluster and name the leader too.
__pgpool_own_line: "(?m)^.* {{ pgpool_address | regex_escape }} {{ pgpool_cluster.pgpool.port }} [0-9]+ [0-9]+ "
# With HAProxy the guards bring the VIP up, and on an adopted server they start after Pgpool-II.
__pgpool_show_nodes:
  - "{{ pgpool_layout.postgresql_bin }}/psql"
  - -XAtqw
  - --field-separator=,
  - "--host={{ pgpool_address if pgpool_cluster.proxy is defined else pgpool_cluster.vip }}"
  - "--port={{ pgpool_cluster.pgpool.port }}"
  - "--username={{ pgpool_cluster.pgpool.user }}"
  - --dbname=postgres
  - --command=show pool_nodes
# Matches an active member: the number of its state, then the state's name.
__pgpool_member_line: " [0-9]+ (?:LEADER|STANDBY)"
# Some Pgpool-II was started by this run.
__pgpool_is_new: >-
  {{ ansible_play_hosts | map('extract', hostvars, 'pgpool_was_running') | select('false') | list | length > 0 }}
# The leader last: each restart of a leader costs an election, and without HAProxy moves the VIP.
__pgpool_leaders: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('pgpool_is_leader', 'defined')
  | selectattr('pgpool_is_leader') | map(attribute='inventory_hostname') | list }}
__pgpool_order: "{{ ansible_play_hosts | difference(__pgpool_leaders) + __pgpool_leaders }}"
# Ids of the backends whose status (4th column) is neither "up" nor "waiting" (for a first client).
__pgpool_rows: "{{ __pgpool_nodes.stdout_lines | default([]) | map('split', ',') | list }}"
__pgpool_down: "{{ __pgpool_rows | rejectattr('3', 'in', ['up', 'waiting']) | map(attribute='0') | list }}"
__pgpool_restart_file: "{{ pgpool_manifest | selectattr('destination', 'search', '/pgpool-restart[.]conf$') | first }}"
__pgpool_key_line: "(?m)^wd_authkey = .*$"
__pgpool_key_note: /run/pgmahout-watchdog-key
__pgpool_key_changes: >-
  {{ ansible_play_hosts | map('extract', hostvars, '__pgpool_other_key') | map(attribute='stat.exists')
  | select('true') | list | length > 0 }}
