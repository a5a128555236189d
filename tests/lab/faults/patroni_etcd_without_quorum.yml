---
fault: etcd is stopped on two hosts for longer than a lease lasts
break:
  - standbys: systemctl stop pgmahout-etcd
  - wait: 25
heal:
  - standbys: systemctl start pgmahout-etcd
  - wait: 5
expect:
  promoted: false
  calm: true
