---
why: >-
  A diverged standby cannot have confirmed commits of the newest timeline, so the proof holds
  without it.
elect: [postgres3, postgres4]
excluded: [postgres2]
loss: none
