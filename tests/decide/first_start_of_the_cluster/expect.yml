---
why: When the cluster is created, the other nodes have no data yet and cannot have been promoted.
gate: open
