---
row: F8
fault: the primary loses power, and the promotion finishes only after the failover has given up
leader: standby
set_up:
  - standbys: at_promotion 'sleep 70'
break:
  - power_off: primary
heal:
  - standbys: at_promotion ''
  - boot: primary
expect:
  promoted: true
  within: 180
