---
why: The network may have been cut just now, with the winner in the smaller part.
elect: [postgres2]
loss: unknown
veto: true
says:
  veto: [2 of 3 hosts]
