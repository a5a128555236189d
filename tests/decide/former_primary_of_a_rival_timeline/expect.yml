---
why: >-
  Both promotions took number 2 at different positions. pg_rewind would treat them as one timeline.
rejoin: clone
says: { rejoin: another promotion }
