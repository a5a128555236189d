---
why: Two writers have the same timeline number. This node cannot tell which one clients used.
rejoin: refused
says: { rejoin: which of the two }
