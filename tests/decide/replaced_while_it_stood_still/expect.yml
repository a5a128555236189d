---
why: >-
  The standby received a little more than the new primary could replay, but a failover has frozen
  it. The old primary, which resumes after a pause, has no standby left.
failover: nothing
present: postgres2
rejoin: fence
