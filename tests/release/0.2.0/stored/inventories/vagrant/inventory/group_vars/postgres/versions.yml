---
# Packages of the PostgreSQL project, the same versions as in the reference
# set-up.
pgmahout_repository: pgdg
pgmahout_postgresql_version: 17
pgmahout_pgpool_version: "4.7"
