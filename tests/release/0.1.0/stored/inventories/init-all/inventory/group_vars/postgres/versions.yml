---
# Packages of the PostgreSQL project. Pgpool-II must be the version that is
# really installed.
pgmahout_repository: pgdg
pgmahout_postgresql_version: 15
pgmahout_pgpool_version: "4.7"
