---
why: Stopping a second writer does not wait for the administrator.
rejoin: fence
