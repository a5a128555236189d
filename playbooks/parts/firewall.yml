---
# The servers use their former ports until they restart, so site.yml closes those in a second pass.
- name: Firewall
  hosts: postgres
  gather_facts: false
  any_errors_fatal: true
  become: true
  tags: [firewall]
  roles:
    - role: firewall
      when: not pgmahout_servers_changed | default(false) or firewall_has_former | default(false) | bool
      vars:
        firewall_keeps_former: "{{ not pgmahout_servers_changed | default(false) }}"
        firewall_kind: "{{ cluster_facts_result.msg.cluster.firewall }}"
        firewall_active: "{{ cluster_state_probe.firewall }}"
        firewall_network: "{{ cluster_facts_result.msg.cluster.network }}"
        firewall_other_networks: "{{ cluster_facts_result.msg.cluster.other_networks | default([]) }}"
        firewall_tcp_ports: "{{ cluster_state_seen.ports.tcp + upgrade_ports | default([]) | map('int') | list }}"
        firewall_udp_ports: "{{ cluster_state_seen.ports.udp }}"
        firewall_client_tcp_ports: "{{ cluster_state_seen.ports.proxy_tcp }}"
        firewall_client_networks: "{{ cluster_facts_result.msg.cluster.proxy.networks | default([]) }}"
        firewall_replica_port: "{{ cluster_facts_result.msg.cluster.postgresql.port }}"
        firewall_replica_networks: >-
          {{ cluster_facts_result.msg.cluster.kubernetes_networks | default([])
          + cluster_facts_result.msg.cluster.other_site.addresses | default([]) }}
        firewall_nodes: "{{ cluster_facts_result.msg.cluster.nodes | map(attribute='address') | list }}"
        firewall_ssh_port: >-
          {{ cluster_facts_result.msg.cluster.nodes | selectattr('name', 'equalto', inventory_hostname)
          | map(attribute='ssh_port') | first }}
        firewall_internal_tcp_ports: >-
          {{ cluster_state_seen.ports.internal_tcp + upgrade_ports | default([]) | map('int') | list }}
        firewall_internal_udp_ports: "{{ cluster_state_seen.ports.internal_udp }}"
        firewall_clients: "{{ cluster_state_seen.ports.clients | default([]) }}"
        firewall_watched_tcp_ports: "{{ cluster_state_seen.ports.watched_tcp }}"
        firewall_watchers: >-
          {{ cluster_facts_result.msg.cluster.monitoring.network | default('') }},
          {{ (groups['monitoring'] | default([]) | map('extract', hostvars) | map(attribute='ansible_host', default='')
          | list + groups['monitoring'] | default([])) | select('match', '[0-9.]+$|[0-9a-f]*:[0-9a-f:]+$')
          | join(',') }}
        # A node may send from the virtual IP while it holds it.
        firewall_members: >-
          {{ cluster_facts_result.msg.cluster.nodes | map(attribute='address') | list
          + [cluster_facts_result.msg.cluster.vip] | select | list
          if pgmahout_close_internal_ports | default(true) | bool else [] }}
        # The role haproxy writes this file later, so a wildcard names it.
        firewall_nftables_includes: >-
          {{ ['/etc/pgmahout/handover*.nft'] if cluster_facts_result.msg.cluster.proxy is defined else [] }}
        # No package installs these files, so the probe's result is valid on a bare host too.
        firewall_files_known: "{{ cluster_state_probe.files }}"
