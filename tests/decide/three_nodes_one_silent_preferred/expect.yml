---
why: With durability preferred the cluster fails over, and records the possible loss.
elect: [postgres2]
loss: unknown
