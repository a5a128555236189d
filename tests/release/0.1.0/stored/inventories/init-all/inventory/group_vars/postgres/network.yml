---
# The network of the nodes' addresses and the virtual one: who may connect
# follows from it. The virtual address is what clients connect to. It must be
# free, outside of any DHCP range, and known to a firewall that filters
# addresses.
pgmahout_network: 10.1.2.0/25
pgmahout_vip: 10.1.2.9
