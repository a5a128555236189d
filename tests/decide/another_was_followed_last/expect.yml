---
why: >-
  Pgpool-II reports an earlier primary as lost. The current one would come back a moment later,
  beside the node promoted to replace it.
failover: nothing
says: { failover: postgres2 }
