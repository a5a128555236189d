---
why: The primary missed our check too, but Pgpool-II did not report it lost.
failover: nothing
says: { failover: was not reported lost }
