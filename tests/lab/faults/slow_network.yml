---
# No node is lost, so a failover or a fence would only do harm. A commit crosses three such links.
row: slow
fault: a round trip between hosts takes 200 ms, and frames are lost
settings: |
  pgmahout_failover_profile: balanced
break:
  - lab: netem <primary> --delay 50 --jitter 5 --loss 2.5
  - lab: netem <standby> --delay 50 --jitter 5 --loss 2.5
  - lab: netem <other> --delay 50 --jitter 5 --loss 2.5
hold: 120
heal:
  - lab: netem <primary>
  - lab: netem <standby>
  - lab: netem <other>
expect:
  writes: false
  promoted: false
  calm: true
