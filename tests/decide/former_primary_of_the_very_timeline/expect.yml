---
why: >-
  The stopped node was once primary on the current primary's timeline, so two nodes wrote under one
  number.
rejoin: refused
says: { rejoin: very timeline }
