---
nodes:
  postgres1: { primary: 0/7000 }
  postgres2: { stopped: 2 }
  postgres3: { standby: 0/6000, timeline: 2, history: [1@0/5000], follows: postgres2 }
