---
# Packages of the PostgreSQL project. The Pgpool-II version must match the
# installed one.
pgmahout_repository: pgdg
pgmahout_postgresql_version: 15
pgmahout_pgpool_version: "4.7"
