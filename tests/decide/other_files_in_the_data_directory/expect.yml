---
why: The mount is missing and the directory holds foreign files, which must not be deleted.
rejoin: refused
says: { rejoin: holds files }
