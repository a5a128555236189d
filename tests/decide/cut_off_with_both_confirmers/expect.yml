---
why: Both confirming standbys are on our side, so the other side cannot prove anything.
may_be_replaced: false
