---
row: F19
stack: patroni
fault: Patroni was told to let a standby follow the other one, and the primary loses power
leader: standby
set_up:
  - other: replicate_from <standby> <standby.address>
break:
  - power_off: primary
heal:
  - other: replicate_from_leader
  - boot: primary
expect:
  promoted: true
