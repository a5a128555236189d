---
why: >-
  Both standbys crashed with the primary and are back. Pgpool-II has not checked again and proposes
  node -1. A standby that answers is promoted, because Pgpool-II would retry only when a node is
  attached, and clients would wait until then.
failover: replace
elect: [postgres2, postgres3]
loss: none
