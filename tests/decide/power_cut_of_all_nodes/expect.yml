---
why: >-
  All nodes boot at once and no server runs yet. Their data directories show that nothing has
  changed.
gate: open
