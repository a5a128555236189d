---
# The well-known password of the reference set-up. The lab's network ends within
# this machine and the hosts live for minutes; anywhere else this file would be
# a vault.
pgmahout_allow_weak_passwords: true
pgmahout_postgres_password: ChangeMe
pgmahout_replication_password: ChangeMe
pgmahout_pgpool_password: ChangeMe
pgmahout_watchdog_key: ChangeMe
pgmahout_password_key: ChangeMe
