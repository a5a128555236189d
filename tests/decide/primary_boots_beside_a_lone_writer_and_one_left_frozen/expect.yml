---
why: The fenced node may have acknowledged commits without any standby.
gate: fence
