---
nodes:
  postgres1: { silent: no answer within 2000 ms }
  postgres2: { standby: 0/5000, hears: postgres1, ago: 2500 }
  postgres3: { standby: 0/5000 }
pgpool: { lost: postgres1, proposes: postgres2, primary: postgres1 }
