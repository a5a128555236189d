---
# The tests also use what the defaults close.
pgmahout_tls: offered
pgmahout_superuser_from_network: true
pgmahout_pgpool_networks: ""
pgmahout_pgbouncer: true
pgmahout_pgbouncer_shares_sessions: false
pgmahout_balance_reads: true
pgmahout_num_init_children: 32
pgmahout_max_pool: 2
pgmahout_brake_ms: 0
pgmahout_backup_target: none
pgmahout_monitoring_network: 10.0.0.0/24
pgmahout_accept_backups_on_nodes: true
pgmahout_accept_no_alerts: true
