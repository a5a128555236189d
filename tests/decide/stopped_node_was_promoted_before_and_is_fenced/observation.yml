---
nodes:
  postgres1: { silent: no answer within 2000 ms }
  postgres2: { standby: 0/6000, frozen: true }
  postgres3: { stopped: 2, fenced: true }
pgpool: { lost: postgres1, proposes: postgres2, primary: postgres1 }
run: { silent_hosts: [postgres1] }
