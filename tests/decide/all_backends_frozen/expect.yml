---
why: With all processes stopped, the primary sends no heartbeat. It counts as dead and is fenced.
failover: replace
