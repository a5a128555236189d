---
why: >-
  This also holds if the best standby is being promoted: success is observed, not assumed.
failover: wait
elect: nobody
