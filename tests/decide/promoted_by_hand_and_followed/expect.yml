---
why: >-
  The administrator promoted a node by hand and repointed the standby too. Commits are now confirmed
  on the newer timeline.
failover: nothing
present: postgres2
rejoin: fence
