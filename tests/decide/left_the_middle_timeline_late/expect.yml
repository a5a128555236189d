---
why: It followed the second timeline past the position where the third began.
elect: [postgres3]
excluded: [postgres2]
loss: none
