---
why: One report of a newer timeline is enough, because only a promotion creates a timeline.
gate: fence
says: { gate: timeline 2 }
