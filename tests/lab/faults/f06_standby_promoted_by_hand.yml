---
fault: a standby is promoted by hand, while the primary and the other standby keep running
leader: primary
break:
  - standby: >-
      sql 'SELECT pg_promote(false)'
hold: 15
expect:
  promoted: false
