---
why: Timeline 3 does not descend from timeline 2 just because its number is higher.
elect: nobody
says: { elect: do not descend }
