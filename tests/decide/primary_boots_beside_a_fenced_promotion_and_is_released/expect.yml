---
why: >-
  A standby was promoted by hand and fenced, the primary lost power, and a failover was refused. The
  only other node that could have confirmed a commit on the newer timeline is not on it.
gate: open
