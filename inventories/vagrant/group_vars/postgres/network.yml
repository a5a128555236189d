---
pgmahout_network: 192.168.56.0/24
pgmahout_vip: 192.168.56.180
