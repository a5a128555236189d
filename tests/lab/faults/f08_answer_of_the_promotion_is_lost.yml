---
row: F8
fault: the leader is cut off from the standby that it promotes, which has more WAL than the leader
leader: standby
set_up:
  - standbys: at_promotion 'sleep 6'
break:
  - lab: partition <leader> --from <primary>
  - wait: 1.5
  - power_off: primary
  - standby: for i in $(seq 600); do ! pgrep -x -f 'sleep 6' || exit 0; sleep 0.05; done; exit 1
  - lab: partition <leader> --from <primary> <standby>
hold: 12
heal:
  - lab: heal <leader>
  - boot: primary
  - standbys: at_promotion ''
expect:
  writes: false
  promoted: true
