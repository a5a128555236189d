---
why: >-
  The new primary became unreachable before its standby learnt of the new timeline. That standby and
  the old primary are a majority, and would continue on an abandoned timeline.
gate: wait
says: { gate: postgres2 }
