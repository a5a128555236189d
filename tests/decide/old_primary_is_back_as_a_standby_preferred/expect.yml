---
why: >-
  Even with durability preferred the replaced node is not a candidate, because Pgpool-II considers
  it down.
elect: [postgres2]
loss: unknown
