---
why: >-
  A standby that could not be frozen may confirm commits after the check, so the end of its WAL is
  unknown.
elect: nobody
excluded: [postgres2]
loss: unknown
says: { excluded: still receives }
