---
fault: etcd reaches its quota and takes no more writes
set_up:
  - all: echo ETCD_QUOTA_BACKEND_BYTES=1 >>/etc/pgmahout/etcd_first_start.env
break:
  - all: systemctl restart pgmahout-etcd
  - primary: 'until etcd alarm list | grep NOSPACE; do etcd put filler x || sleep 1; done'
  - wait: 25
heal:
  - all: sed -i /QUOTA/d /etc/pgmahout/etcd_first_start.env; systemctl restart pgmahout-etcd
  - primary: until etcd alarm disarm; do sleep 1; done
expect:
  promoted: false
