---
- name: Firewall
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [firewall]
  roles:
    - role: firewall
      vars:
        firewall_kind: "{{ cluster_facts_result.msg.cluster.firewall }}"
        firewall_active: "{{ cluster_state_probe.firewall }}"
        firewall_network: "{{ cluster_facts_result.msg.cluster.network }}"
        __firewall_monitoring: "{{ cluster_facts_result.msg.cluster.monitoring | default({}) }}"
        __firewall_peers: >-
          {{ [__firewall_monitoring.alertmanager_peer_port] if __firewall_monitoring.alertmanager_peer_port is defined
          else [] }}
        __firewall_proxy: "{{ cluster_facts_result.msg.cluster.proxy | default({}) }}"
        __firewall_pgpool: "{{ cluster_facts_result.msg.cluster.pgpool }}"
        __firewall_patroni: "{{ (cluster_facts_result.msg.cluster.patroni | default({})).values() | list }}"
        # During a conversion in either direction, the old stack still runs and needs its ports.
        __firewall_has_pgpool: "{{ not __firewall_patroni or pgmahout_converting | default(false) }}"
        __firewall_of_patroni: >-
          {{ __firewall_patroni or (cluster_state_probe.deployed.patroni | default({})).values() | list }}
        firewall_tcp_ports: >-
          {{ [cluster_facts_result.msg.cluster.postgresql.port]
          + ([__firewall_pgpool.port, __firewall_pgpool.watchdog_port] if __firewall_has_pgpool else [])
          + __firewall_of_patroni + __firewall_proxy | dict2items
          | selectattr('key', 'search', '_port$') | map(attribute='value') | list + __firewall_peers }}
        firewall_watched_tcp_ports: >-
          {{ __firewall_monitoring | dict2items | selectattr('key', 'search', '_port$') | map(attribute='value') | list
          | difference(__firewall_peers) }}
        firewall_watchers: "{{ __firewall_monitoring.network | default('') }}"
        firewall_udp_ports: "{{ [__firewall_pgpool.heartbeat_port] if __firewall_has_pgpool else [] }}"
        # A node may send from the virtual IP while it holds it.
        firewall_members: >-
          {{ cluster_facts_result.msg.cluster.nodes | map(attribute='address') | list
          + [cluster_facts_result.msg.cluster.vip] if pgmahout_close_internal_ports | default(true) | bool else [] }}
        firewall_internal_tcp_ports: >-
          {{ ([__firewall_pgpool.pcp_port, __firewall_pgpool.watchdog_port] if __firewall_has_pgpool else [])
          + __firewall_of_patroni
          + ([__firewall_proxy.handover_port, __firewall_proxy.health_port] if __firewall_proxy else [])
          + __firewall_peers }}
        firewall_internal_udp_ports: "{{ [__firewall_pgpool.heartbeat_port] if __firewall_has_pgpool else [] }}"
        # The role haproxy writes this file later, so a wildcard names it.
        firewall_nftables_includes: "{{ ['/etc/pgmahout/handover*.nft'] if __firewall_proxy else [] }}"
        # No package installs these files, so the probe's result is valid on a bare host too.
        firewall_files_known: "{{ cluster_state_probe.files }}"
