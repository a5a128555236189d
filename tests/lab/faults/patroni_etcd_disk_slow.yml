---
row: ""
stack: patroni
fault: the disk of every etcd takes no write for two seconds at a time
set_up:
  - all: etcd_to_shared_disk
break:
  - primary: >-
      for i in $(seq 12); do
      fsfreeze --freeze /srv/shared; sleep 2; fsfreeze --unfreeze /srv/shared; sleep 0.2; done
  - all: journalctl -u pgmahout-etcd --since -1min | grep -qE 'slow fdatasync|took too long'
heal:
  - all: etcd_to_own_disk
expect:
  promoted: false
  calm: true
