---
why: >-
  A detached old primary accepts writes, but the real primary is another node, which was not
  reported lost.
failover: nothing
says: { failover: was not reported lost }
