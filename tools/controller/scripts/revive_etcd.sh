#!/bin/sh
# Makes this node the only member of etcd, with the keys that it has.
# Not by --force-new-cluster: that cuts the log, and members that join later get other keys than this one has.
set -eu
data=/var/lib/pgmahout-etcd
tls=/etc/pgmahout/tls

setting() { sed -n "s/^ETCD_$1=//p" /etc/pgmahout/etcd.env; }

answers() {
  etcdctl --endpoints "$(setting ADVERTISE_CLIENT_URLS)" --command-timeout 1s \
    --cacert $tls/members.crt --cert $tls/member.pem --key $tls/member.pem get health >/dev/null 2>&1
}

if answers; then exit 0; fi
systemctl stop pgmahout-etcd
# A run may have ended between the two moves below.
[ -d $data/member ] || mv $data/revived/former $data/member
rm -rf $data/revived
url=$(setting INITIAL_ADVERTISE_PEER_URLS)
# etcd 3.4 has no etcdutl.
runuser -u etcd -- "$(command -v etcdutl || command -v etcdctl)" snapshot restore $data/member/snap/db \
  --skip-hash-check --data-dir $data/revived \
  --name "$(setting NAME)" --initial-advertise-peer-urls "$url" --initial-cluster "$(setting NAME)=$url" \
  --initial-cluster-token "$(date +%s)"
sync -f $data
mv $data/member $data/revived/former
mv $data/revived/member $data/member
sync -f $data
systemctl start pgmahout-etcd
for _ in $(seq 60); do
  if answers; then
    rm -rf $data/revived
    exit 0
  fi
  sleep 0.5
done
echo "etcd does not start as its only member: see journalctl -u pgmahout-etcd" >&2
exit 1
