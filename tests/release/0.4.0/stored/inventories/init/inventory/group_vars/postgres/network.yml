---
# The network of the nodes and the virtual address; the access rules are
# derived from it. Clients connect to the virtual address. It must be unused,
# outside any DHCP range, and allowed by any firewall that filters addresses.
pgmahout_network: 10.0.0.0/24
pgmahout_vip: 10.0.0.180
