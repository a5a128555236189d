---
why: Three of five nodes may have promoted a standby without asking these two.
gate: wait
says: { gate: 1 of 4 }
