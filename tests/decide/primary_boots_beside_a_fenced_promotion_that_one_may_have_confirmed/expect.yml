---
why: >-
  Of five nodes, two are on the newer timeline and one does not answer. The silent one and the
  second may have confirmed commits of the promoted node.
gate: fence
