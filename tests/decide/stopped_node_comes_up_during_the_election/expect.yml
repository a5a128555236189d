---
why: A server that is coming up may be a primary in a moment.
elect: [postgres2]
loss: unknown
veto: true
says:
  veto: [postgres3, just been started]
