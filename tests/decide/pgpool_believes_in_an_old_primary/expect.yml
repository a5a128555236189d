---
why: >-
  Pgpool-II missed a change of primary, then the new primary dies. The node that it considers
  primary reports that it is not.
failover: replace
elect: [postgres1, postgres2]
loss: none
