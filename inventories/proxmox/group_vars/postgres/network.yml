---
# The virtual address must be free, outside of any DHCP range, and, if the
# Proxmox firewall filters addresses (ipfilter), listed for each of the three
# machines.
pgmahout_network: 10.0.0.0/24
pgmahout_vip: 10.0.0.180
