---
nodes:
  postgres1: { stopped: 1 }
  postgres2: { stopped: 1, follows: postgres1 }
  postgres3: { silent: no answer within 2000 ms }
gate: { node: postgres1, timeline: 1, has_led: true }
