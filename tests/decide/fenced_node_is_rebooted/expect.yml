---
why: A fence must survive a reboot, an upgrade and a restart.
gate: stay
says: { gate: it was replaced as primary }
