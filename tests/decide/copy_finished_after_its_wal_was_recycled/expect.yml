---
why: >-
  The copy took so long that the WAL it needs next is gone. It is repeated instead of waiting
  forever.
rejoin: clone
says: { rejoin: does not have the WAL }
