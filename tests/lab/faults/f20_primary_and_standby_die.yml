---
fault: the primary and a standby lose power together; one host is left, without quorum
leader: standby
break:
  - power_off: primary
  - power_off: standby
hold: 15
heal:
  - boot: standby
  - boot: primary
expect:
  writes: false
