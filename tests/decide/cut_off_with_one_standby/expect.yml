---
why: >-
  No promotion is possible without the standby on our side, so stopping would be a needless outage.
may_be_replaced: false
