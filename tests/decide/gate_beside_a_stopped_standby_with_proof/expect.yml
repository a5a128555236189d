---
why: No failover can prove anything without the stopped standby, so there was none.
gate: open
