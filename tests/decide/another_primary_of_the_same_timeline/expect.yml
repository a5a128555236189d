---
why: If a primary exists already, a second one must not start.
gate: fence
