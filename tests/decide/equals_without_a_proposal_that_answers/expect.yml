---
why: >-
  The proposed node died too. Among equals the lowest id wins, so that every node picks the same
  one.
elect: [postgres3, postgres4, postgres5]
loss: none
