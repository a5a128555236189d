---
why: >-
  A user fails over a primary that was promoted a moment ago. Its successor would take timeline 2
  as well, and the gate could not tell which of the two is primary.
failover: wait
says: { failover: no standby has reached its timeline }
