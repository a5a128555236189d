---
why: >-
  A writable node is on a timeline that is not in the newest timeline's history: two nodes were
  promoted at once.
elect: nobody
says: { elect: do not descend }
