---
pgmahout_network: 10.0.0.0/24
pgmahout_vip: 10.0.0.180
