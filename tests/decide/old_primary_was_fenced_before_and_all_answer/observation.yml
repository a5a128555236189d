---
nodes:
  postgres1: { stopped: 1 }
  postgres2: { standby: 0/6000, frozen: true }
  postgres3: { standby: 0/5000, frozen: true }
pgpool: { lost: postgres1, proposes: postgres2, primary: postgres1 }
run: { fenced: true, fenced_before: true }
