---
__cluster_state_running: "{{ cluster_state_probe.deployed or cluster_state_cluster }}"
__cluster_state_own_units:
  - "{{ cluster_state_layout.postgresql_service }}"
  - "{{ cluster_state_layout.pgpool_service }}"
  - pgmahout-etcd
  - "{{ cluster_state_layout.guard_service }}"
  - "{{ cluster_state_layout.heal_service }}"
  - "{{ cluster_state_layout.proxy_service | default('pgmahout-proxy') }}"
  - "{{ cluster_state_layout.pooler_service | default('pgmahout-pooler') }}"
  - "{{ cluster_state_layout.archive_service | default('pgmahout-archive') }}"
  - pgmahout-archive-second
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
  stack: "{{ cluster_state_stack }}"
  port: "{{ cluster_state_cluster.postgresql.port }}"
  data_directory: "{{ cluster_state_cluster.postgresql.data_directory }}"
  archive_directory: "{{ cluster_state_cluster.postgresql.archive_directory }}"
  settings: >-
    {{ cluster_state_cluster.postgresql.settings | default({}) | dict2items
    | selectattr('key', 'match', '(?i)^(ssl|ssl_.*(file|dir)|krb_server_keyfile)$') | items2dict }}
