---
why: >-
  A slow network needs a longer witness age. Otherwise every short delay disqualifies the witness.
failover: wait
