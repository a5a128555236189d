---
# HAProxy on every node: port 5000 leads to the primary, wherever it is, and
# port 5001 to a standby.
pgmahout_haproxy: true
# PgBouncer in front of it: port 6432 pools transactions, and its clients get
# no error from a planned change of primary.
# It is off, because this system's PgBouncer 1.18 crashes when some drivers
# cancel a query. Those of libpq do no harm, and 1.21 is repaired.
pgmahout_pgbouncer: false
# A role's sessions serve all databases, however many there are. This needs
# PgBouncer 1.24.
pgmahout_pgbouncer_shares_sessions: false
# Pgpool-II (port 9999) admits these networks; none admits only the nodes.
# In this system's Pgpool-II a logged-in user can run programs as postgres
# (see pgmahout verify). Name the clients' networks once that is repaired.
pgmahout_pgpool_networks: none
# Each Pgpool-II serves as many clients as the smallest node's memory carries
# (0), and keeps one connection to PostgreSQL for each.
pgmahout_num_init_children: 0
pgmahout_max_pool: 1
# Pgpool-II sends all queries to the primary, so that a client always sees its
# own writes.
pgmahout_balance_reads: false
# When all connections are in use, refuse new clients instead of queuing them.
pgmahout_pgpool_settings:
  reserved_connections: 1
