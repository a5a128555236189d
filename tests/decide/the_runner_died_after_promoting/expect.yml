---
why: >-
  The promotion succeeded but its reply was lost. The second run sees the primary and promotes no
  other node.
failover: nothing
present: postgres2
elect: nobody
gate: fence
