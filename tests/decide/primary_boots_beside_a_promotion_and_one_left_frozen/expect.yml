---
why: The failover that froze the standby may have promoted the other node, which may start.
gate: fence
