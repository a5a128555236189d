---
nodes:
  postgres1: { silent: no answer within 2000 ms }
  postgres2: { standby: 0/6000, frozen: true }
  postgres3: { standby: 0/5000, frozen: true }
  postgres4: { stopped: 2 }
pgpool: { lost: postgres1, proposes: postgres2, primary: postgres1 }
run: { silent_hosts: [postgres1] }
