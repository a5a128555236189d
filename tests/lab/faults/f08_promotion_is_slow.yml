---
row: F8
fault: the primary loses power, and the promotion takes 20 s
leader: standby
set_up:
  - standbys: sql "ALTER SYSTEM SET recovery_end_command = 'sleep 20'"; sql 'SELECT pg_reload_conf()'
break:
  - power_off: primary
heal:
  - standbys: until sql 'ALTER SYSTEM RESET recovery_end_command'; do sleep 1; done; sql 'SELECT pg_reload_conf()'
  - boot: primary
expect:
  promoted: true
