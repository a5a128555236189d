---
why: >-
  A standby that restarted without its primary reports the start of a segment as its received
  position.
elect: [postgres3, postgres2]
loss: none
