---
why: A failover may have promoted the silent node while the standby was down.
gate: wait
