---
# Pgpool-II waits for it at the end of the first failover, and would wait through the second.
row: F14
stack: pgpool
fault: a PCP client says nothing while one failover ends, and the primary's host loses power
leader: standby
set_up:
  - leader: systemd-run --quiet --collect bash -c 'exec 7<>/dev/tcp/127.0.0.1/9898; sleep 300'
  - wait: 1
  - leader: pcp pcp_detach_node -n <other.number>
  - wait: 3
break:
  - power_off: primary
heal:
  - boot: primary
expect:
  promoted: true
