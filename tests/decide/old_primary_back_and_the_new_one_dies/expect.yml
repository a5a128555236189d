---
why: >-
  The node that came back is on a timeline that the standby has left, so it does not count as the
  primary.
failover: replace
elect: nobody
loss: unknown
