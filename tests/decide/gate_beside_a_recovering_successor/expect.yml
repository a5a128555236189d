---
why: The standby was down during the failover. The new primary accepts writes once it has recovered.
gate: wait
says: { gate: "postgres3 is still starting, on timeline 2" }
