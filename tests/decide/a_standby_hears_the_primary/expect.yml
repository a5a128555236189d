---
why: >-
  Only this node cannot reach the primary. A standby has just heard it, so it is alive and commits.
failover: wait
says: { failover: postgres2 still hears }
