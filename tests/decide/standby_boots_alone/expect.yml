---
why: A standby is no danger, so it starts without asking the other nodes.
gate: open
