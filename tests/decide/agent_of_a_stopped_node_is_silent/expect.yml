---
why: Nothing is known about a stopped server whose agent does not answer.
elect: [postgres2]
loss: unknown
veto: true
says:
  veto: [2 of 3 hosts]
