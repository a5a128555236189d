---
fault: the old primary comes back, and loses power again while it rejoins
leader: standby
break:
  - power_off: primary
hold: 3
heal:
  - boot: primary
  - wait: 4
  - power_off: primary
  - wait: 3
  - boot: primary
expect:
  promoted: true
