---
why: The fenced old primary knows of the failover, so it counts for the winner.
elect: [postgres2]
loss: unknown
veto: false
