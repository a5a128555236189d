---
why: An asynchronous cluster fails over and reports a possible loss.
elect: [postgres2, postgres3]
loss: unknown
says: { loss: asynchronous }
