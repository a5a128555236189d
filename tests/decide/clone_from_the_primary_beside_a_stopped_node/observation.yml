---
nodes:
  postgres1: { primary: 0/6000 }
  postgres2: { stopped: 1 }
  postgres3: { standby: 0/6000, follows: postgres1 }
