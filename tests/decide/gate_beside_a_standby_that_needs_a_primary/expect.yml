---
why: A standby that lacks WAL comes up only beside a primary, so each would wait for the other.
gate: open
