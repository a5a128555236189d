---
why: An administrator detached a healthy primary. It is shut down cleanly, so that nothing is lost.
failover: replace
orderly: true
