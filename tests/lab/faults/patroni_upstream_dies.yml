---
row: F19
stack: patroni
fault: Patroni was told to let a standby follow the other one, and that one loses power
leader: primary
set_up:
  - other: replicate_from <standby> <standby.address>
break:
  - power_off: standby
heal:
  - other: replicate_from_leader
  - boot: standby
expect:
  promoted: false
