---
# The defaults of the releases up to 0.4.0.
pgmahout_archive_size: "-1"
pgmahout_backup_target: none
pgmahout_balance_reads: true
pgmahout_brake_ms: 0
pgmahout_failover_profile: balanced
pgmahout_haproxy: false
pgmahout_max_slot_wal_keep_size: 10GB
pgmahout_monitoring: "off"
pgmahout_monitoring_network: "{{ pgmahout_network }}"
pgmahout_pgbouncer: false
pgmahout_postgresql_version: 15
pgmahout_repository: pgdg
pgmahout_restart: first
pgmahout_superuser_from_network: true
pgmahout_tls: offered
pgmahout_max_pool: 2
pgmahout_num_init_children: 32
pgmahout_pgpool_version: "4.3"
pgmahout_pgpool_networks: ""
pgmahout_accept_backups_on_nodes: true
pgmahout_accept_no_alerts: true
