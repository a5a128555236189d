---
argument_specs:
  look:
    short_description: Check that nftables has the chain for our rules, and change nothing
    options: {}
  main:
    short_description: Open the cluster's ports to the cluster's network
    description:
      - Adds rules to the firewall that is switched on. Never switches one on.
    options:
      firewall_network:
        type: str
        required: true
        description: Network (CIDR) that may reach the ports.
      firewall_other_networks:
        type: list
        elements: str
        default: []
        description: Further networks of the nodes, which may reach the same ports.
      firewall_kind:
        type: str
        default: auto
        choices: [auto, firewalld, ufw, nftables, none]
        description: The firewall to configure; C(auto) uses the active one.
      firewall_active:
        type: str
        default: none
        choices: [firewalld, ufw, nftables, none]
        description: The active firewall.
      firewall_tcp_ports:
        type: list
        elements: int
        default: []
        description: TCP ports of PostgreSQL, Pgpool-II, PCP and the watchdog.
      firewall_udp_ports:
        type: list
        elements: int
        default: []
        description: UDP port of the watchdog's heartbeat.
      firewall_client_tcp_ports:
        type: list
        elements: int
        default: []
        description: TCP ports that are also open to the clients' networks.
      firewall_client_networks:
        type: list
        elements: str
        default: []
        description: Networks (CIDR) of clients outside the cluster's network.
      firewall_replica_port:
        type: int
        default: 5432
        description: PostgreSQL's port, for a replica outside the cluster.
      firewall_replica_networks:
        type: list
        elements: str
        default: []
        description: Networks (CIDR) of such a replica.
      firewall_nodes:
        type: list
        elements: str
        default: []
        description: Addresses of the nodes, which may reach SSH and the monitoring ports.
      firewall_ssh_port:
        type: int
        default: 22
        description: Port of this node's sshd.
      firewall_keeps_former:
        type: bool
        default: false
        description: Leave open what earlier runs opened, because the servers still use it.
      firewall_watched_tcp_ports:
        type: list
        elements: int
        default: []
        description: TCP ports of the monitoring services, which have no authentication.
      firewall_watchers:
        type: str
        default: ""
        description: Hosts and networks, with commas, that may reach the monitoring ports beside the members.
      firewall_nftables_table:
        type: str
        default: inet filter
        description: Table of nftables that holds the chain.
      firewall_nftables_chain:
        type: str
        default: input
        description: Chain that filters incoming traffic.
      firewall_nftables_conf:
        type: str
        default: /etc/nftables.conf
        description: File that nftables.service loads. On EL the default stands for /etc/sysconfig/nftables.conf.
      firewall_nftables_includes:
        type: list
        elements: str
        default: []
        description: Files of tables that must outlast a reload of nftables.service. Wildcards may match nothing.
      firewall_members:
        type: list
        elements: str
        default: []
        description: >-
          Addresses that may reach the internal ports, including the virtual IP. If empty, these ports are left to the
          firewall.
      firewall_internal_tcp_ports:
        type: list
        elements: int
        default: []
        description: TCP ports that only the members use, the watchdog's and PCP's.
      firewall_internal_udp_ports:
        type: list
        elements: int
        default: []
        description: UDP ports that only the members use, the heartbeat's.
      firewall_clients:
        type: list
        elements: dict
        default: []
        description: TCP ports that answer only the members and some networks, as mappings of port and networks.
      firewall_files_known:
        type: dict
        default: {}
        description: Checksums of existing files, by path. Files that are up to date are not rewritten.
