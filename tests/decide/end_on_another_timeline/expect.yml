---
why: >-
  The old primary's WAL ends on a timeline that the others left. A higher position there proves
  nothing.
elect: nobody
loss: certain
