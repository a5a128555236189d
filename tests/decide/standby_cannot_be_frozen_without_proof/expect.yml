---
why: The old primary and the standby that knows nothing are a majority for the old primary's gate.
elect: [postgres2]
loss: unknown
veto: true
says:
  veto: [2 of 3 hosts]
