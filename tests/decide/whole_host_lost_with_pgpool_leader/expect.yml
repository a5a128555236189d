---
why: After the loss of the whole host, the other nodes must not wait forever for a primary.
failover: replace
elect: [postgres3, postgres2]
loss: none
