---
why: >-
  The old primary came back and is detached. Its successor is alive, but unreachable from this node.
failover: wait
says: { failover: postgres3 still hears postgres2 }
