---
why: >-
  A node was promoted by hand, then the primary died. The standby that is ahead has acknowledged
  commits and must not follow the promoted node. Whether the silent primary had more cannot be
  proven.
failover: replace
elect: nobody
says: { elect: two were promoted }
