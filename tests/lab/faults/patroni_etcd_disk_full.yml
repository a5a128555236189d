---
row: ""
stack: patroni
fault: the disk of every etcd is full for longer than a lease lasts
set_up:
  - all: etcd_to_shared_disk
break:
  # etcd has reserved room in advance, and fails only when its database must grow. As it fails it gives some room back,
  # which may let it start again. So the disk is filled until etcd has taken no write for 25 s.
  - primary: >-
      rm -f /srv/shared/filler*; n=0; wrote=$(date +%s);
      while [ $(($(date +%s) - wrote)) -le 25 ]; do
      for size in 1G 32M 1M 4K; do
      while fallocate -l $size "$(mktemp -u /srv/shared/filler.XXXXXXXX)"; do :; done; done;
      n=$((n + 1));
      if head -c 200000 /dev/zero | tr '\0' x | etcd put filler/$n; then wrote=$(date +%s); else sleep 1; fi; done
  - primary: journalctl -u pgmahout-etcd --since -2min | grep -q 'no space left on device'
heal:
  - primary: rm /srv/shared/filler*; until etcd del --prefix filler/; do sleep 1; done
  - all: until etcd endpoint health; do sleep 1; done
  - all: etcd_to_own_disk
expect:
  promoted: false
  calm: true
