---
why: The stopped node may start again, and the winner would take its timeline number.
elect: [postgres2]
loss: unknown
veto: true
says:
  veto: [postgres3, promoted before]
