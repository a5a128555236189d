---
why: A hidden successor acknowledges nothing without the frozen standbys.
elect: [postgres2, postgres3]
loss: none
veto: false
