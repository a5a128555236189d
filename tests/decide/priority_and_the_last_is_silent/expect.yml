---
why: The priority order does not show which standby was connected when a commit was confirmed.
elect: nobody
loss: unknown
