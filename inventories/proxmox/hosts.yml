---
# The reference set-up: three virtual machines on Proxmox, one virtual address
# in front of them. pgmahout_role selects the primary when the cluster is first
# created, and has no effect afterwards.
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
