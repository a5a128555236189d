---
why: The primary acknowledged commits alone, so no standby is certain to have them.
failover: replace
elect: nobody
loss: unknown
says: { loss: asynchronous }
