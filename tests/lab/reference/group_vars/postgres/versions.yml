---
# Debian 12 carries these versions. The lab's hosts have their package source already.
pgmahout_repository: none
pgmahout_postgresql_version: 15
pgmahout_pgpool_version: "4.3"
