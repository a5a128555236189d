---
pgmahout_network: 10.0.0.0/24
pgmahout_vip: 10.0.0.180
# HAProxy on every node: port 5000 leads to the primary, 5001 to a standby.
pgmahout_haproxy: true
# PgBouncer in front of it, at port 6432.
pgmahout_pgbouncer: true
