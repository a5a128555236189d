---
row: F3
stack: pgpool
fault: the primary's watchdog hears no heartbeats; all else gets through
leader: standby
break:
  - lab: partition <primary> --in --udp 9694
hold: 15
heal:
  - lab: heal <primary>
expect:
  promoted: false
