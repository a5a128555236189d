---
why: The administrator's choice is heeded as long as it costs no commit.
failover: replace
elect: [postgres3, postgres2]
loss: none
says: { loss: shut down cleanly }
