---
row: F10
fault: the old primary comes back, and all hosts lose power while it rejoins
leader: standby
break:
  - power_off: primary
hold: 3
heal:
  - boot: primary
  - wait: 3
  - power_off: all
  - wait: 2
  - boot: all
expect:
  # After a boot of all, Patroni elects among equals. The old primary is one if it has rejoined by then.
  promoted: {pgpool: true}
