---
why: It streams from a standby, so it is pointed at the primary without a restart.
rejoin: repoint
