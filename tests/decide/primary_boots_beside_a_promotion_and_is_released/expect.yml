---
why: >-
  It was fenced for a planned change. Its clean shutdown may have been the proof for the other
  node's promotion, which an absent standby has missed.
gate: fence
says: { gate: postgres2 }
