---
row: ""
stack: patroni
fault: every etcd stands still for half a second at a time
break:
  - all: >-
      pid=$(systemctl show --property MainPID --value pgmahout-etcd);
      for i in $(seq 40); do kill -STOP "$pid"; sleep 0.5; kill -CONT "$pid"; sleep 0.1; done
expect:
  promoted: false
  calm: true
