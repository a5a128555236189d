---
why: A standby at the same position as the primary is not ahead of it.
rejoin: repoint
