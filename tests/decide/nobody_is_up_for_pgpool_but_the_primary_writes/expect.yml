---
why: >-
  Pgpool-II's health check fails everywhere, for example with a wrong password. That is no reason to
  replace a working primary.
failover: nothing
says: { failover: calls all nodes down }
