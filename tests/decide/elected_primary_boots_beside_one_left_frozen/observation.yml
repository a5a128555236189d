---
nodes:
  postgres1: { stopped: 1 }
  postgres2: { stopped: 2 }
  postgres3: { standby: 0/5000, frozen: true, followed: postgres1 }
gate: { node: postgres2, timeline: 2, history: [1@0/5000] }
