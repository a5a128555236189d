---
why: The primary is alone and has no quorum. The other nodes may be promoting right now.
may_be_replaced: true
