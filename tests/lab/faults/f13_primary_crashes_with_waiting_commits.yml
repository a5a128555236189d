---
fault: both standbys are stopped, and the primary crashes while commits wait for them
leader: standby
break:
  - standbys: systemctl stop "$unit"
  - wait: 2
  - primary: kill -9 "$(postmaster)"
hold: 10
heal:
  - standbys: systemctl start "$unit"
expect:
  writes: false
