---
__cluster_state_own_units:
  - "{{ cluster_state_layout.postgresql_service }}"
  - "{{ cluster_state_layout.pgpool_service }}"
  - pgmahout-etcd
  - "{{ cluster_state_layout.guard_service }}"
  - "{{ cluster_state_layout.heal_service }}"
  - "{{ cluster_state_layout.proxy_service | default('pgmahout-proxy') }}"
  - "{{ cluster_state_layout.archive_service | default('pgmahout-archive') }}"
  - "{{ cluster_state_layout.metrics_service | default('pgmahout-metrics') }}"
  - "{{ cluster_state_layout.node_exporter_service | default('pgmahout-node-exporter') }}"
  - "{{ cluster_state_layout.postgres_exporter_service | default('pgmahout-postgres-exporter') }}"
  - "{{ cluster_state_layout.prometheus_service | default('pgmahout-prometheus') }}"
  - "{{ cluster_state_layout.alertmanager_service | default('pgmahout-alertmanager') }}"
# Only the settings that name files are passed: others may hold secrets, and a module's arguments are logged.
__cluster_state_inventory:
  version: "{{ cluster_state_cluster.postgresql.version | string }}"
  instance: "{{ cluster_state_cluster.postgresql.instance | default('main') }}"
  adopt: "{{ cluster_state_cluster.adopt | default('') == inventory_hostname }}"
  adopt_standby: "{{ cluster_state_cluster.adopt | default('') not in ['', inventory_hostname] }}"
  port: "{{ cluster_state_cluster.postgresql.port }}"
  data_directory: "{{ cluster_state_cluster.postgresql.data_directory }}"
  archive_directory: "{{ cluster_state_cluster.postgresql.archive_directory }}"
  settings: >-
    {{ cluster_state_cluster.postgresql.settings | default({}) | dict2items
    | selectattr('key', 'match', '(?i)^(ssl|ssl_.*(file|dir)|krb_server_keyfile)$') | items2dict }}
__cluster_state_deployed: "{{ cluster_state_probe.deployed | default({}) }}"
__cluster_state_half_converted: "{{ '/etc/pgmahout/converting' in cluster_state_probe.files | default({}) }}"
__cluster_state_same_stack: >-
  {{ not __cluster_state_deployed or cluster_state_probe.data.state != 'cluster'
  or (__cluster_state_deployed.patroni is defined) == (cluster_state_cluster.patroni is defined) }}

# Hosts whose servers are being adopted.
__cluster_state_adopting: >-
  {{ groups['postgres'] | map('extract', hostvars) | selectattr('cluster_state_probe.adopting', 'defined')
  | selectattr('cluster_state_probe.adopting') | map(attribute='inventory_hostname') | list }}
# The combined state of all nodes. "candidates" are stopped and would start as primaries. "behind" are candidates on an
# older timeline than another node, which means that the other node was promoted since.
__cluster_state_holders: "{{ __cluster_state_all | selectattr('data', 'equalto', 'cluster') | list }}"
__cluster_state_candidates: "{{ __cluster_state_holders | rejectattr('running') | rejectattr('standby') | list }}"
__cluster_state_newest: "{{ __cluster_state_holders | map(attribute='timeline') | map('int') | max | default(0) }}"
__cluster_state_seen:
  holders: "{{ __cluster_state_holders | map(attribute='name') | list }}"
  foreign: "{{ __cluster_state_all | selectattr('data', 'equalto', 'foreign') | map(attribute='name') | list }}"
  broken: "{{ __cluster_state_all | rejectattr('error', 'equalto', '') | map(attribute='name') | list }}"
  errors: "{{ __cluster_state_all | map(attribute='error') | reject('equalto', '') | list }}"
  identifiers: >-
    {{ __cluster_state_holders | map(attribute='identifier') | reject('equalto', '') | unique | list }}
  primaries: "{{ __cluster_state_all | selectattr('primary') | map(attribute='name') | list }}"
  candidates: "{{ __cluster_state_candidates | map(attribute='name') | list }}"
  fenced: "{{ __cluster_state_candidates | rejectattr('fence', 'equalto', '') | map(attribute='name') | list }}"
  reasons: "{{ __cluster_state_candidates | map(attribute='fence') | reject('equalto', '') | list }}"
  # The nodes and ids that the running cluster was configured for.
  known: >-
    {%- set known = {} -%}
    {%- for node in __cluster_state_holders -%}{%- set _ = known.update(node.members) -%}{%- endfor -%}
    {{- known -}}
  missing: >-
    {%- set missing = [] -%}
    {%- for node in __cluster_state_holders -%}
    {%- for name in node.members if name not in groups['postgres'] and name not in missing -%}
    {%- set _ = missing.append(name) -%}
    {%- endfor -%}
    {%- endfor -%}
    {{- missing -}}
  renumbered: >-
    {%- set renumbered = [] -%}
    {%- for node in __cluster_state_holders -%}
    {%- for name in node.members if name in groups['postgres'] and name not in renumbered
    and node.members[name].id | int != cluster_state_ids[name] | int -%}
    {%- set _ = renumbered.append(name) -%}
    {%- endfor -%}
    {%- endfor -%}
    {{- renumbered -}}
  # Templating turns numbers into strings, hence "| int".
  behind: >-
    {%- set behind = [] -%}
    {%- for node in __cluster_state_candidates if node.timeline | int < __cluster_state_newest | int -%}
    {%- set _ = behind.append(node.name) -%}
    {%- endfor -%}
    {{- behind -}}
# Either a primary runs, or no node holds data, or exactly one stopped node was certainly the last primary.
__cluster_state_certain: >-
  {{ cluster_state_seen.primaries | length == 1 or cluster_state_seen.holders | length == 0
  or (cluster_state_seen.candidates | length == 1 and cluster_state_seen.behind | length == 0) }}
__cluster_state_message: >-
  Nothing was changed.
  {% if cluster_state_seen.foreign | length > 0 -%}
  The data directory is not empty and holds no PostgreSQL cluster on {{ cluster_state_seen.foreign | join(', ') }}:
  move its content away, or give another pgmahout_postgresql_data_directory.
  {% elif cluster_state_seen.broken | length > 0 -%}
  A server is running but the status query failed on {{ cluster_state_seen.broken | join(', ') }}:
  {{ cluster_state_seen.errors | join('; ') }}. Wait if it is starting; else see its log.
  {% elif cluster_state_seen.identifiers | length > 1 -%}
  The nodes hold data of different clusters (system identifiers {{ cluster_state_seen.identifiers | join(', ') }}). Find
  out which one is wanted, and move the data directory of the others away.
  {% elif cluster_state_seen.primaries | length > 1 -%}
  {{ cluster_state_seen.primaries | join(' and ') }} are primaries at the same time. Stop the wrong one
  (systemctl stop), keep its data until the loss is known, then run again.
  {% elif cluster_state_seen.candidates | length == 0 -%}
  No primary runs, and every node that holds data is a standby. Promote one of them manually (pg_ctl promote on the
  one that received the most WAL), then run again.
  {% elif cluster_state_seen.candidates | length > 1 -%}
  No primary runs, and {{ cluster_state_seen.candidates | join(' and ') }} would each come up as one. Start the one that
  was primary last by hand, then run again.
  {% elif cluster_state_seen.fenced | length > 0 -%}
  No primary runs, and {{ cluster_state_seen.fenced | join(', ') }}, which was the last one, is fenced:
  {{ cluster_state_seen.reasons | join('; ') }}. Bring the other nodes back first, or promote manually, then run
  again.
  {% else -%}
  No primary runs, and {{ cluster_state_seen.behind | join(', ') }}, which would come up as one, is on an older timeline
  than another node: that one was promoted since. Promote manually, then run again.
  {% endif %}
