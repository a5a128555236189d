---
# distribution: the system's own packages. pgdg: the PostgreSQL project's.
# The versions must be ones that this source has for the nodes' system.
pgmahout_repository: distribution
pgmahout_postgresql_version: 17
pgmahout_pgpool_version: "4.6"
