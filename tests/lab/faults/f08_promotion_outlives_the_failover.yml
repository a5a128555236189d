---
row: F8
fault: the primary loses power, and the promotion finishes only after the failover has given up
leader: standby
set_up:
  - standbys: sql "ALTER SYSTEM SET recovery_end_command = 'sleep 70'"; sql 'SELECT pg_reload_conf()'
break:
  - power_off: primary
heal:
  - standbys: until sql 'ALTER SYSTEM RESET recovery_end_command'; do sleep 1; done; sql 'SELECT pg_reload_conf()'
  - boot: primary
expect:
  promoted: true
  within: 180
