---
why: >-
  More WAL on an old timeline looks better by position, but the cluster has abandoned that timeline.
failover: replace
elect: [postgres3]
excluded: [postgres2]
loss: none
says: { excluded: past the fork of timeline 2 }
