---
why: >-
  The old primary returns in recovery during the election. It is the node being replaced, and never
  confirmed its own commits.
elect: nobody
loss: unknown
says: { loss: 1 of 2 standbys }
