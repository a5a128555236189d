---
why: The stopped node cannot acknowledge a commit without the frozen standbys.
elect: [postgres2, postgres3]
loss: none
veto: false
