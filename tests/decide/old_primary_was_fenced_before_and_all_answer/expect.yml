---
why: With every node in sight there is no hidden successor.
elect: [postgres2, postgres3]
loss: unknown
veto: false
