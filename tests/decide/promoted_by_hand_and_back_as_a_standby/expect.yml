---
why: >-
  A node was promoted by hand, stopped for it, and restarted by hand. It is a standby on the newest
  timeline when the primary dies. The other standby confirmed commits after the fork, which must not
  be given up for a higher number.
failover: replace
elect: nobody
says: { elect: promoted by hand }
