---
# The network of the nodes and the virtual address; the access rules are
# derived from it. Clients connect to the virtual address. It must be unused,
# outside any DHCP range, and allowed by any firewall that filters addresses.
pgmahout_network: 10.1.2.0/25
pgmahout_vip: 10.1.2.9
