---
why: Both standbys confirmed each commit, so the frozen one has them all.
elect: [postgres3]
excluded: [postgres2]
loss: none
