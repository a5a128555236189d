---
why: >-
  Pages may have been written whose WAL was cut off after the fork. Only pg_rewind can tell, and a
  full copy would be wasteful.
rejoin: rewind
