---
why: With manual rejoin, a step that undoes data waits for the administrator.
rejoin: refused
says: { rejoin: is manual }
