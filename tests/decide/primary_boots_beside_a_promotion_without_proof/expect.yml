---
why: >-
  Where failovers need no proof, a standby that stayed behind does not show which node is primary.
gate: fence
