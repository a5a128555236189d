---
why: >-
  Among equal standbys, the one that Pgpool-II or the administrator names is the least surprising.
elect: [postgres4, postgres2, postgres3, postgres5]
loss: none
