---
why: A standby on the timeline of an abandoned promotion is no evidence against the primary.
failover: nothing
present: postgres2
