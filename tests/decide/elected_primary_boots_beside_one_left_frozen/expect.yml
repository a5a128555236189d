---
why: It has all that the frozen standby has confirmed.
gate: open
