---
why: >-
  A failover killed between two steps leaves frozen standbys, and the next run continues from there.
  If the old primary were not fenced, a failover lock without a holder would not keep it waiting,
  because all other nodes report that none was promoted.
failover: replace
elect: [postgres2, postgres3]
loss: none
gate: open
