---
why: A restarted node that hears no other node and starts as primary can cause split brain.
gate: wait
says: { gate: 0 of 2 }
