---
why: A cloned copy that was never started has the control file of its source server.
rejoin: start
