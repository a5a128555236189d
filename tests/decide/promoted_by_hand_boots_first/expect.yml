---
why: >-
  The node was promoted by hand, and the primary is just booting. The standby would have to discard
  acknowledged commits to follow the node.
gate: fence
says: { gate: promoted by hand }
