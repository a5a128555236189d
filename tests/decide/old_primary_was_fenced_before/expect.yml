---
why: The failover that fenced it may have promoted the silent node.
elect: [postgres2, postgres3, postgres4]
loss: unknown
veto: true
says:
  veto: [fenced before]
