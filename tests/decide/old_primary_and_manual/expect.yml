---
why: The administrator wants to inspect the diverged data before it is removed.
rejoin: refused
says: { rejoin: is manual }
