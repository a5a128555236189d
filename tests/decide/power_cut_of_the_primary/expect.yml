---
why: A host without power sends no FIN. No standby hears it, and the best one has to take over.
failover: replace
elect: [postgres2, postgres3]
loss: none
