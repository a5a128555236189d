---
why: >-
  The source died during the rewind and another node was promoted. The half-rewound directory is
  still unusable.
rejoin: clone
says: { rejoin: earlier rewind }
