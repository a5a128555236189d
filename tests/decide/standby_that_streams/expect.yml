---
why: >-
  A standby that streams from the primary is left alone. Otherwise each check would cost a restart.
rejoin: nothing
