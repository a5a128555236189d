---
pgmahout_network: 192.168.56.0/24
pgmahout_vip: 192.168.56.180
# HAProxy on every node: port 5000 leads to the primary, 5001 to a standby.
pgmahout_haproxy: true
