---
row: F8
fault: the primary loses power, and the promotion takes 20 s
leader: standby
set_up:
  - standbys: at_promotion 'sleep 20'
break:
  - power_off: primary
heal:
  - standbys: at_promotion ''
  - boot: primary
expect:
  promoted: true
