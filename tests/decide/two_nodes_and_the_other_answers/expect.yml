---
why: With two nodes, the other node's answer is enough.
gate: open
