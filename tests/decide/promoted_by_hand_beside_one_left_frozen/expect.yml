---
why: >-
  A node was promoted by hand just before the primary died. The other standby confirmed commits
  after the fork, then a failed failover froze it. It remembers which node it followed, so these
  commits are not rewound.
failover: replace
elect: nobody
says: { elect: do not descend from one another }
