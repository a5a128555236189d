---
why: No standby answers, so none can be promoted, whatever the durability.
failover: replace
elect: nobody
says: { elect: no standby answers }
