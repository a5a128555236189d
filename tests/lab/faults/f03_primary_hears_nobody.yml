---
fault: the primary's host can send but not receive
leader: standby
break:
  - lab: partition <primary> --in
heal:
  - lab: heal <primary>
expect:
  promoted: true
