---
why: With durability preferred the cluster fails over, and reports a certain loss.
elect: [postgres2, postgres3]
loss: certain
