---
why: No standby has confirmed a commit of the fenced node.
gate: open
