---
why: Even an empty directory is filled only if the inventory allows it.
rejoin: refused
says: { rejoin: no database cluster }
