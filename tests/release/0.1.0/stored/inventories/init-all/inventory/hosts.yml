---
# Who there is. Every host of the group postgres runs PostgreSQL and
# Pgpool-II. pgmahout_role says who is primary when the cluster is first
# made, and nothing afterwards. A node keeps its pgmahout_node_id until
# another one leaves.
postgres:
  hosts:
    a:
      ansible_host: 10.1.2.3
      pgmahout_node_id: 0
      pgmahout_role: primary
    b:
      ansible_host: 10.1.2.4
      pgmahout_node_id: 1
