---
why: >-
  The rewind failed because the WAL back to the fork is gone. The node must not be shown as running.
rejoin: clone
says: { rejoin: could not be rewound }
