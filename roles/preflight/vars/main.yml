---
__preflight_facts:
  - all_ipv4_addresses
  - all_ipv6_addresses
  - architecture
  - date_time
  - distribution
  - distribution_major_version
  - distribution_release
  - distribution_version
  - fqdn
  - memtotal_mb
  - service_mgr
__preflight_of_all: "{{ ansible_play_hosts | map('extract', hostvars, 'ansible_facts') | list }}"
__preflight_addresses: >-
  {{ __preflight_of_all | map(attribute='all_ipv4_addresses', default=[]) | flatten
  + __preflight_of_all | map(attribute='all_ipv6_addresses', default=[]) | flatten }}
