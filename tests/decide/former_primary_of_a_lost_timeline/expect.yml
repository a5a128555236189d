---
why: >-
  It was promoted during a partition, and the cluster continued on another timeline. Its WAL is
  undone from the fork on.
rejoin: rewind
