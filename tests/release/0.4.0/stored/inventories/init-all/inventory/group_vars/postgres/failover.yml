---
# The cluster's name in messages.
pgmahout_cluster_name: zoo
# How soon an unreachable node counts as failed. fast: after 3 s; balanced: 9 s;
# safe: tolerates live migrations and snapshots.
pgmahout_failover_profile: safe
# After two changes of primary within ten minutes, wait this much longer.
pgmahout_brake_ms: 10000
# If the primary's PostgreSQL crashes, quickest restarts it,
# or fails over if a standby would be writable sooner.
pgmahout_restart: quickest
# Maximum size of each node's WAL archive, and of the WAL that the primary
# keeps for an absent standby. auto: a twentieth and a tenth of the disk.
pgmahout_archive_size: auto
pgmahout_max_slot_wal_keep_size: auto
# There are no backups until you name a repository outside the nodes and put
# its keys into the vault.
# pgmahout_backup_target: https://s3.example.com/bucket
# Which standby must acknowledge a commit. quorum: any; priority: the first;
# off: none, so a failover may lose commits.
pgmahout_synchronous: priority
