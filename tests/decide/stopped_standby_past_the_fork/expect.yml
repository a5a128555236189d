---
why: It stopped when it already had WAL that the cluster has abandoned.
rejoin: rewind
