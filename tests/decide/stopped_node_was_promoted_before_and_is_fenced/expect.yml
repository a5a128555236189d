---
why: A fenced node starts again only as a standby, so it is no rival.
elect: [postgres2]
loss: unknown
veto: false
