---
why: >-
  A standby was promoted by hand. The confirming standby stayed with the primary, so the newer
  timeline has no acknowledged commit.
failover: nothing
present: postgres1
rejoin: fence
says: { rejoin: stayed with postgres1 }
