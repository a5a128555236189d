---
# Three machines that `vagrant up` makes; 192.168.56.0/21 is where VirtualBox
# allows host-only networks.
postgres:
  hosts:
    postgres1:
      ansible_host: 192.168.56.181
      pgmahout_node_id: 0
      pgmahout_role: primary
    postgres2:
      ansible_host: 192.168.56.182
      pgmahout_node_id: 1
    postgres3:
      ansible_host: 192.168.56.183
      pgmahout_node_id: 2
