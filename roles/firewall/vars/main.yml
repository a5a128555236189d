---
# An inactive firewall stays inactive: enabling it could lock the administrators out.
__firewall_backend: "{{ firewall_active if firewall_kind == 'auto' else firewall_kind }}"
__firewall_nft_family: "{{ 'ip6' if ':' in firewall_network else 'ip' }}"
# Each rule is a protocol, a port and a source: "tcp 5432 10.0.0.0/24".
__firewall_ssh_rules: "{{ ['tcp'] | product([firewall_ssh_port], firewall_nodes) | map('join', ' ') | list }}"
__firewall_networks: "{{ [firewall_network] + firewall_other_networks }}"
__firewall_watchers: "{{ firewall_watchers.split(',') | map('trim') | select | list }}"
__firewall_watching: "{{ __firewall_watchers + firewall_nodes }}"
__firewall_wanted: >-
  {{ ((['tcp'] | product(firewall_tcp_ports, __firewall_networks) | list
  + ['udp'] | product(firewall_udp_ports, __firewall_networks) | list
  + ['tcp'] | product(firewall_client_tcp_ports, firewall_client_networks) | list
  + ['tcp'] | product([firewall_replica_port], firewall_replica_networks) | list
  + ['tcp'] | product(firewall_watched_tcp_ports, __firewall_watching) | list)
  | map('join', ' ') | list + __firewall_ssh_rules) | unique | sort }}
__firewall_record: /etc/pgmahout/firewall_rules
__firewall_mark: "# These rules bear pgmahout's comment or priority."
__firewall_is_marked: "{{ __firewall_mark in __firewall_recorded.stdout_lines | default([]) }}"
__firewall_former: "{{ __firewall_recorded.stdout_lines | default([]) | reject('equalto', __firewall_mark) | list }}"
__firewall_rich_rule: >-
  family="{{ 'ipv6' if ':' in item.2 else 'ipv4' }}" source address="{{ item.2 }}" port port="{{ item.1 }}"
  protocol="{{ item.0 }}" accept
# ufw keeps one copy of a rule. If it is the user's, it is neither changed, recorded nor removed.
__firewall_theirs: "{{ __firewall_found.stdout_lines | default([]) }}"
__firewall_needed: "{{ __firewall_wanted | reject('in', __firewall_theirs) | list }}"
__firewall_ours: "{{ __firewall_former | reject('in', __firewall_theirs) | list }}"
__firewall_rules: "{{ (__firewall_needed + (__firewall_ours if firewall_keeps_former else [])) | unique | sort }}"
__firewall_stale: "{{ __firewall_ours | reject('in', __firewall_rules) | list }}"
__firewall_service_file: >-
  {{ '/etc/sysconfig/nftables.conf' if ansible_facts['os_family'] | default('') == 'RedHat'
  and firewall_nftables_conf == '/etc/nftables.conf' else firewall_nftables_conf }}
__firewall_chain: "{{ firewall_nftables_table }} {{ firewall_nftables_chain }}"
__firewall_input_chains: >-
  {%- set found = [] -%}
  {%- for each in (__firewall_listed.stdout | from_json).nftables if each.chain.hook | default('') == 'input' -%}
  {%- if not each.chain.table.startswith('pgmahout') -%}
  {%- set _ = found.append([each.chain.family, each.chain.table, each.chain.name] | join(' ')) -%}
  {%- endif -%}
  {%- endfor -%}
  {{- found -}}
__firewall_nftables_file: /etc/nftables.d/pgmahout.nft
__firewall_internal_file: /etc/pgmahout/internal_ports.nft
__firewall_internal_unit_file: /etc/systemd/system/pgmahout-internal-ports.service
# Without members there is no address to allow, so the ports are not restricted.
__firewall_internal_wanted: "{{ firewall_members | length > 0 }}"
__firewall_internal_written: >-
  {{ firewall_files_known[__firewall_internal_file].checksum | default('') == __firewall_internal_rules | hash('sha1')
  and firewall_files_known[__firewall_internal_unit_file].checksum | default('')
  == __firewall_internal_unit | hash('sha1') }}
# Sources that are not listed are rejected on both IPv4 and IPv6.
__firewall_internal_rules: |
  # Written by pgmahout: what the nodes need among themselves answers them only.
  # A client port answers only them and its clients.
  table inet pgmahout
  delete table inet pgmahout
  table inet pgmahout {
    chain input {
      type filter hook input priority filter - 10; policy accept;
      iif "lo" accept
      {{ __firewall_nft_family }} saddr { {{ firewall_members | join(', ') }} } accept
  {% for each in firewall_clients %}
  {% for network in each.networks %}
      {{ 'ip6' if ':' in network else 'ip' }} saddr {{ network }} tcp dport {{ each.port }} accept
  {% endfor %}
      tcp dport {{ each.port }} reject with tcp reset
  {% endfor %}
  {% for network, port in __firewall_watchers | product(firewall_watched_tcp_ports) %}
      {{ 'ip6' if ':' in network else 'ip' }} saddr {{ network }} tcp dport {{ port }} accept
  {% endfor %}
      tcp dport { {{ (firewall_internal_tcp_ports + firewall_watched_tcp_ports) | join(', ') }} } reject with tcp reset
      {{ 'udp dport { ' ~ firewall_internal_udp_ports | join(', ') ~ ' } reject'
        if firewall_internal_udp_ports | length > 0 else '' }}
    }
  }
# nftables.service empties all tables when it starts and when it reloads.
__firewall_internal_unit: |
  # Written by pgmahout.
  [Unit]
  Description=Keep the ports that the nodes need among themselves to the cluster's nodes
  After=nftables.service
  PartOf=nftables.service
  ReloadPropagatedFrom=nftables.service

  [Service]
  Type=oneshot
  RemainAfterExit=yes
  ExecStart=/usr/sbin/nft -f {{ __firewall_internal_file }}
  ExecReload=/usr/sbin/nft -f {{ __firewall_internal_file }}
  ExecStop=/usr/sbin/nft delete table inet pgmahout

  [Install]
  WantedBy=multi-user.target
