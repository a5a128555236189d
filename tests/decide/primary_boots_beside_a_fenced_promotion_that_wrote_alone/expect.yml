---
why: >-
  The same where a primary may continue without standbys: the promoted node may have acknowledged
  commits that no other node has.
gate: fence
says: { gate: postgres2 }
