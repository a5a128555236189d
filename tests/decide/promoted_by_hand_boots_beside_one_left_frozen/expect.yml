---
why: The frozen standby has confirmed commits that this node lacks.
gate: fence
