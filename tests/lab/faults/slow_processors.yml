---
# No node is lost; clients are only served more slowly.
row: slow
fault: every host has four times more load than its CPUs can run
settings: |
  pgmahout_failover_profile: balanced
break:
  - all: >-
      systemd-run --quiet --unit=busy
      sh -c 'for i in 1 2 3 4; do while :; do :; done & done; wait'
hold: 120
heal:
  - all: systemctl stop busy
expect:
  writes: false
  promoted: false
  calm: true
