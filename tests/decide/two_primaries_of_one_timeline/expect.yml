---
why: >-
  A standby that lost its standby.signal starts writable on the same timeline. No third primary may
  be added.
failover: nothing
present: postgres1
rejoin: refused
says: { rejoin: which of the two }
