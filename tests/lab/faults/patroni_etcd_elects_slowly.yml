---
row: ""
stack: patroni
fault: a standby with etcd's leader loses power, and the other two need longer than usual to elect
leader: standby
break:
  - standby: >-
      systemctl kill --signal=STOP pgmahout-etcd;
      systemd-run --quiet --on-active=3 --timer-property=AccuracySec=10ms systemctl kill --signal=CONT pgmahout-etcd
  - power_off: leader
heal:
  - boot: leader
expect:
  promoted: false
  calm: true
