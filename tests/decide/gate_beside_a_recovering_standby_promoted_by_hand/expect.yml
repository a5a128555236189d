---
why: No failover with a proof can have missed the standby. The starting server can confirm no commit.
gate: open
