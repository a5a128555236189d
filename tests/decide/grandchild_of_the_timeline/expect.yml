---
why: One standby missed two failovers and is still in the newest timeline's history.
elect: [postgres3, postgres2]
loss: none
