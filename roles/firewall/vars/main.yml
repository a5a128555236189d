---
# An inactive firewall stays inactive: enabling it could lock the administrators out.
__firewall_backend: "{{ firewall_active if firewall_kind == 'auto' else firewall_kind }}"
__firewall_nft_family: "{{ 'ip6' if ':' in firewall_network else 'ip' }}"
# Each rule is a port, a protocol and a source network.
__firewall_rules: >-
  {{ firewall_tcp_ports | map('string') | product(['tcp'], [firewall_network]) | list
  + firewall_udp_ports | map('string') | product(['udp'], [firewall_network]) | list
  + firewall_watched_tcp_ports | map('string') | product(['tcp'], [firewall_watchers]) | list }}
__firewall_watched: >-
  {{ 'ip6' if ':' in firewall_watchers else 'ip' }} saddr {{ firewall_watchers }} tcp dport {{ '{' }} {{
  firewall_watched_tcp_ports | join(', ') }} {{ '}' }} accept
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
  table inet pgmahout
  delete table inet pgmahout
  table inet pgmahout {
    chain input {
      type filter hook input priority filter - 10; policy accept;
      iif "lo" accept
      {{ __firewall_nft_family }} saddr { {{ firewall_members | join(', ') }} } accept
      {{ __firewall_watched ~ '; ' if firewall_watched_tcp_ports | length > 0 else '' -}}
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
