---
firewall_kind: auto
firewall_active: none
firewall_tcp_ports: []
firewall_udp_ports: []
firewall_client_tcp_ports: []
firewall_client_networks: []
firewall_replica_port: 5432
firewall_replica_networks: []
firewall_nodes: []
firewall_ssh_port: 22
firewall_keeps_former: false
firewall_nftables_table: inet filter
firewall_nftables_chain: input
firewall_nftables_conf: /etc/nftables.conf
firewall_nftables_includes: []
firewall_watched_tcp_ports: []
firewall_watchers: ""
firewall_members: []
firewall_internal_tcp_ports: []
firewall_internal_udp_ports: []
firewall_clients: []
firewall_files_known: {}
firewall_other_networks: []
