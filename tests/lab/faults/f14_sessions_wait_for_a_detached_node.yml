---
# Their children mark it as up when it answers, with no new main node: every new session is ended.
row: F14
stack: pgpool
fault: new sessions wait for an unreachable standby, which is detached and then comes back
set_up:
  - leader: pcp pcp_detach_node -n 0
  - wait: 12
  - all: >-
      if [ "$(hostname)" = postgres1 ]; then systemctl stop pgmahout-heal;
      else ip neigh replace 10.0.0.250 lladdr 02:00:00:00:00:99 dev eth0 nud permanent;
      ip route replace default via 10.0.0.250 dev eth0 table 100; fi
break:
  - all: '[ "$(hostname)" = postgres1 ] || ip rule add to 10.0.0.181 ipproto tcp dport 5432 lookup 100'
  - all: >-
      [ "$(hostname)" != postgres2 ] || { for i in 1 2 3 4; do systemd-run --quiet --collect sudo -u postgres -H
      psql -XAtq -h 127.0.0.1 -p 9999 -U pgpool -d template1 -c 'SELECT 1'; done; sleep 1; pcp pcp_detach_node -n 0; }
hold: 1
heal:
  - all: '[ "$(hostname)" = postgres1 ] || ip rule del lookup 100'
  - wait: 2
  - all: '[ "$(hostname)" != postgres1 ] || systemctl start pgmahout-heal'
expect:
  writes: false
