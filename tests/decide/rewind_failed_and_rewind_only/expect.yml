---
why: If a rewind fails and copying is not allowed, the result is a refusal, not a loop.
rejoin: refused
says: { rejoin: copied afresh }
