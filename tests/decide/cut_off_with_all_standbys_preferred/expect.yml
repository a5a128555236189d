---
why: All standbys are on our side of the split, so the other side has none to promote.
may_be_replaced: false
