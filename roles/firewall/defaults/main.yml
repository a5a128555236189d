---
firewall_kind: auto
firewall_active: none
firewall_tcp_ports: []
firewall_udp_ports: []
firewall_nftables_table: inet filter
firewall_nftables_chain: input
firewall_nftables_conf: /etc/nftables.conf
firewall_nftables_includes: []
firewall_watched_tcp_ports: []
firewall_watchers: ""
firewall_members: []
firewall_internal_tcp_ports: []
firewall_internal_udp_ports: []
firewall_files_known: {}
