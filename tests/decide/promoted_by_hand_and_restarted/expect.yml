---
why: >-
  The node was promoted by hand, then restarted as a standby without an upstream, on a timeline of
  its own.
failover: nothing
present: postgres1
rejoin: rewind
