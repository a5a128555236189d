---
pgpool_anew: false
pgpool_attach_seconds: 20
pgpool_backends: []
pgpool_files_known: {}
pgpool_os_user: postgres
pgpool_pause_seconds: 3
pgpool_serves: true
pgpool_ready: true
pgpool_secure_logging: true
pgpool_wait_seconds: 120
pgpool_vote_seconds: 10
