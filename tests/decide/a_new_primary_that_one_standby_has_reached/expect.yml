---
why: One standby on the primary's timeline is enough. Its promotion takes a new number.
failover: replace
orderly: true
