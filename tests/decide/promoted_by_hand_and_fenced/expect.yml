---
why: >-
  The node was promoted by hand while isolated, and its guard stopped it. No node follows its newer
  timeline.
rejoin: rewind
