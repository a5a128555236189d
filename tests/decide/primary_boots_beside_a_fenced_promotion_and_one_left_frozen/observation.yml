---
nodes:
  postgres1: { stopped: 1 }
  postgres2: { stopped: 2, fenced: true }
  postgres3: { standby: 0/9000, frozen: true, followed: postgres1 }
gate: { node: postgres1 }
