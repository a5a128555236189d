---
why: The cluster fails over, and does not claim that nothing was lost.
elect: [postgres2, postgres3]
loss: unknown
