---
why: The leader died while it ran the command, and the next leader runs it again with the old view.
failover: nothing
present: postgres2
elect: nobody
says: { elect: postgres2 is primary }
