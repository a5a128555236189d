---
row: ""
stack: patroni
fault: the disk of every etcd is full for longer than a lease lasts
set_up:
  - all: etcd_to_shared_disk
break:
  - primary: >-
      rm -f /srv/shared/filler*;
      for size in 1G 32M 1M 4K; do
      while fallocate -l $size "$(mktemp -u /srv/shared/filler.XXXXXXXX)"; do :; done; done
  # etcd has reserved room in advance, and fails only when its database must grow.
  - primary: >-
      n=0; until journalctl -u pgmahout-etcd --since -1min | grep -q 'no space left on device'; do
      n=$((n + 1)); head -c 200000 /dev/zero | tr '\0' x | etcd put filler/$n || sleep 1; done
  - wait: 25
  - primary: if etcd put filler/0 x; then echo etcd still writes >&2; exit 1; fi
heal:
  - primary: rm /srv/shared/filler*; until etcd del --prefix filler/; do sleep 1; done
  - all: until etcd endpoint health; do sleep 1; done
  - all: etcd_to_own_disk
expect:
  promoted: false
  calm: true
