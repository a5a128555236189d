---
why: It accepts writes that will be lost, so it is stopped before anything else.
rejoin: fence
