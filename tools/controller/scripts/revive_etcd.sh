#!/bin/sh
# Makes this node the only member of etcd, with the keys that it has.
set -eu
first_start=/etc/pgmahout/etcd_first_start.env
tls=/etc/pgmahout/tls

answers() {
  etcdctl --endpoints "$(sed -n 's/^ETCD_ADVERTISE_CLIENT_URLS=//p' /etc/pgmahout/etcd.env)" --command-timeout 1s \
    --cacert $tls/members.crt --cert $tls/member.pem --key $tls/member.pem get health >/dev/null 2>&1
}

# With that line, a later start would throw the new members out.
start_as_usual() { sed -i /^ETCD_FORCE_NEW_CLUSTER=/d $first_start && sync $first_start; }

start_as_usual
if answers; then exit 0; fi
trap start_as_usual EXIT
echo ETCD_FORCE_NEW_CLUSTER=true >>$first_start
systemctl restart pgmahout-etcd
for _ in $(seq 60); do
  if answers; then exit 0; fi
  sleep 0.5
done
echo "etcd does not start as its only member: see journalctl -u pgmahout-etcd" >&2
exit 1
