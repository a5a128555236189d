---
why: An administrator detaches a standby, which itself reports that it is a standby.
failover: nothing
says: { failover: is a standby }
