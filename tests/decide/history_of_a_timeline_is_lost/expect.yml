---
why: Without its history file a timeline's parent is unknown, and it must not be guessed.
elect: nobody
says: { elect: do not descend }
