---
why: >-
  A failover may have frozen both standbys and promoted the silent one, then died before it pointed
  the other at the new primary.
gate: wait
says: { gate: "has stopped WAL receipt, and not every node answers" }
