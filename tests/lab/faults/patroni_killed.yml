---
fault: Patroni on the primary is killed
break:
  - primary: systemctl kill --kill-whom=main --signal=KILL "$unit"
  - wait: 5
expect:
  promoted: false
  calm: true
