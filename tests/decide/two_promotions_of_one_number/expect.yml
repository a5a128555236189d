---
why: Two nodes promoted at once both took number 2. Whichever wins, the other's commits are lost.
elect: nobody
says: { elect: do not descend }
