---
pgbouncer_files_known: {}
pgbouncer_ready: true
