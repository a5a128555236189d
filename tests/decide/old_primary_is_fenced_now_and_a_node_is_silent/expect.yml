---
why: No earlier failover has fenced it, so none has replaced it.
elect: [postgres2, postgres3, postgres4]
loss: unknown
veto: false
