---
# A crashed primary is restarted, or replaced where a standby is writable sooner.
pgmahout_restart: quickest
# The most that each node keeps of archived WAL.
pgmahout_archive_size: 10GB
