---
why: A machine was paused for a quarter of an hour and resumes as the old primary.
failover: nothing
present: postgres2
may_be_replaced: true
rejoin: fence
