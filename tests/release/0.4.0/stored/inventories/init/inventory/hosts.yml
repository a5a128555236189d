---
# The nodes: the hosts of the group postgres. pgmahout_role chooses the primary
# when the cluster is created and is ignored afterwards. A node keeps its
# pgmahout_node_id until another node is removed.
postgres:
  hosts:
    postgres1:
      ansible_host: 10.0.0.181
      pgmahout_node_id: 0
      pgmahout_role: primary
    postgres2:
      ansible_host: 10.0.0.182
      pgmahout_node_id: 1
    postgres3:
      ansible_host: 10.0.0.183
      pgmahout_node_id: 2
