---
# What Debian 12 carries.
pgmahout_repository: distribution
pgmahout_postgresql_version: 15
pgmahout_pgpool_version: "4.3"
