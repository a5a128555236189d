---
why: pg_rewind cannot use a copy of an old primary that was taken past the fork.
rejoin: clone
says: { rejoin: copy of WAL }
