---
nodes:
  postgres1: { stopped: 1 }
  postgres2: { primary: 0/5800, timeline: 2, history: [1@0/5000] }
  postgres3: { standby: 0/6000, follows: postgres1 }
