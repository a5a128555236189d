---
why: >-
  A standby has just been promoted by hand, and the primary is detached. A node promoted now would
  get the same timeline number. The guard stops the one promoted by hand, because the others stayed
  with the primary.
failover: wait
says: { failover: postgres2 was promoted by hand }
