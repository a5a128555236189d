---
why: >-
  Another node was promoted between our decision and the election. The standbys behind it stay
  standbys.
failover: nothing
present: postgres3
elect: nobody
says: { elect: postgres3 is primary }
