---
why: A primary that may continue alone may have acknowledged commits that no standby has.
elect: nobody
loss: unknown
says: { loss: goes on alone }
