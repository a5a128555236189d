---
nodes:
  postgres1: { silent: no answer }
  postgres2: { standby: 0/4000, follows: postgres1 }
  postgres3: { primary: 0/6000, timeline: 2, history: [1@0/5000], elected: true }
pgpool: { lost: postgres3, proposes: postgres2, primary: postgres3 }
