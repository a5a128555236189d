---
row: F16
fault: the virtual IP is added to a second host by hand
leader: standby
break:
  - standby: ip addr add 10.0.0.180/24 dev "$(ip -o route get <leader.address> | sed 's/.* dev \([^ ]*\).*/\1/')"
heal:
  - wait: 0
expect:
  promoted: false
