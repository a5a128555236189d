---
why: It is being promoted, so its data must not be replaced meanwhile.
rejoin: refused
says: { rejoin: promote }
