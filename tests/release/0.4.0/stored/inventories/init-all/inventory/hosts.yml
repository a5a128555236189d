---
# The nodes: the hosts of the group postgres. pgmahout_role chooses the primary
# when the cluster is created and is ignored afterwards. A node keeps its
# pgmahout_node_id until another node is removed.
postgres:
  hosts:
    a:
      ansible_host: 10.1.2.3
      pgmahout_node_id: 0
      pgmahout_role: primary
    b:
      ansible_host: 10.1.2.4
      pgmahout_node_id: 1
