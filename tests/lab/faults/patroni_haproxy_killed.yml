---
row: ""
stack: patroni
fault: HAProxy beside the primary is killed
break:
  - primary: systemctl kill --signal=KILL pgmahout-proxy
expect:
  promoted: false
  calm: true
