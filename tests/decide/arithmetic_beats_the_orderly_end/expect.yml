---
why: >-
  The standbys lack the old primary's last WAL, but enough of them answered to have every
  acknowledged commit. Clients still waiting at the shutdown got no acknowledgement.
elect: [postgres2, postgres3]
loss: none
says: { loss: has every commit }
