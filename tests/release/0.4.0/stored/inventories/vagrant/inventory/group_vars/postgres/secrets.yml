---
# Machines to try things on, reachable from this computer only. Anywhere else
# this would be a vault.
pgmahout_allow_weak_passwords: true
pgmahout_postgres_password: ChangeMe
pgmahout_replication_password: ChangeMe
pgmahout_pgpool_password: ChangeMe
pgmahout_watchdog_key: ChangeMe
pgmahout_password_key: ChangeMe
