---
# Debian 12's own packages.
pgmahout_repository: distribution
pgmahout_postgresql_version: 15
pgmahout_pgpool_version: "4.3"
