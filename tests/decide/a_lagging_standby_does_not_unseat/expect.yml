---
why: >-
  A standby that is still on the old timeline is no evidence against the primary that it will
  follow.
failover: nothing
present: postgres2
