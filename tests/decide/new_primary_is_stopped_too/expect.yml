---
why: The promoted node is stopped, but its data directory shows timeline 2.
gate: fence
says: { gate: postgres2 is on timeline 2 }
