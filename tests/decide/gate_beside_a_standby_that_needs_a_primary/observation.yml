---
nodes:
  postgres1: { stopped: 1 }
  postgres2: { standby: 0/5000, follows: postgres1 }
  postgres3: { silent: the database system is starting up }
gate: { node: postgres1, timeline: 1, has_led: true, still_starting: { postgres3: 1 } }
