---
why: >-
  An isolated standby was promoted by hand. It must not keep the primary down, which the standby
  with the confirmed commits still follows.
gate: open
