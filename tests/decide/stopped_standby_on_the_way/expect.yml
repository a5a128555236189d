---
why: A standby that was only down is pointed at the primary and started.
rejoin: start
