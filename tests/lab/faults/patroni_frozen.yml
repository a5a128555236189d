---
fault: Patroni on the primary stands still for longer than its lease, while its server writes on
break:
  - primary: systemctl kill --kill-whom=main --signal=STOP "$unit"
  - wait: 25
heal:
  - primary: systemctl kill --kill-whom=main --signal=CONT "$unit"
expect:
  promoted: true
