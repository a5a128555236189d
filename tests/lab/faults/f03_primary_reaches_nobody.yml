---
row: F3
fault: the primary's host can receive but not send
leader: standby
break:
  - lab: partition <primary> --out
heal:
  - lab: heal <primary>
expect:
  promoted: true
