---
why: An isolated asynchronous primary would acknowledge commits that are then lost.
may_be_replaced: true
