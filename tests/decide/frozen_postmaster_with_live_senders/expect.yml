---
why: A suspended postmaster accepts no connections, but its existing sessions keep committing.
failover: wait
