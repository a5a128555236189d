---
why: >-
  A healthy primary is detached while a standby is being promoted by hand. Only one change may run
  at a time.
failover: wait
