---
why: >-
  The standby knows the newest timeline but has not received WAL up to its start. Another has more
  of the same history.
elect: [postgres2, postgres3]
loss: none
