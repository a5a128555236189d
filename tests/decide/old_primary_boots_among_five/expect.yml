---
why: >-
  A newer timeline needs no majority: one node that reports it settles the question.
gate: fence
