---
why: >-
  The primary is quarantined here and does not answer us. The other standby hears it, so the lost
  node was not the primary.
failover: wait
says: { failover: postgres2 still hears }
