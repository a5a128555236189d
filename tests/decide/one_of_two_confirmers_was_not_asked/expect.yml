---
why: >-
  A failover does not need an answer from every standby. A single one that still follows the old
  primary cannot confirm a commit.
failover: nothing
present: postgres2
