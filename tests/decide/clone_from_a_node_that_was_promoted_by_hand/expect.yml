---
why: The only writer lacks commits that the standby confirmed. A copy of it would replace them.
copy_from: refused
says:
  copy_from: [postgres2, lacks]
