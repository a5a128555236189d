---
row: F11
stack: pgpool
fault: the standbys have old slots of the others already when one of them takes over
leader: standby
set_up:
  - standbys: >-
      for name in postgres1 postgres2 postgres3; do
      sql "SELECT pg_create_physical_replication_slot('$name', true)
      WHERE '$name' <> '$(hostname)'"; done
break:
  - power_off: primary
heal:
  - boot: primary
expect:
  promoted: true
