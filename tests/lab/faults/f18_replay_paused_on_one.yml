---
row: F18
fault: replay stands still on one standby, and the primary's server is detached
leader: standby
break:
  - standby: sql 'SELECT pg_wal_replay_pause()'
  - wait: 3
  - leader: replace_primary <primary.number>
heal:
  - standby: sql "SELECT pg_wal_replay_resume() WHERE pg_is_in_recovery()"
expect:
  promoted: true
