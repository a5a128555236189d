---
why: >-
  The same with the nodes swapped: their order must not matter.
elect: nobody
says: { elect: do not descend }
