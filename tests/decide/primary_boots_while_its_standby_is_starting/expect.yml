---
why: >-
  All nodes lost power after a standby was promoted by hand. In a moment the other standby will
  report whether it stayed with the primary. A primary fenced before that would never be released.
gate: wait
says: { gate: postgres3 is just starting }
