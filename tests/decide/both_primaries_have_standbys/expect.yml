---
why: >-
  With one confirmation among five nodes, both primaries can commit after a promotion by hand. Only
  the timeline can decide.
failover: nothing
present: postgres2
