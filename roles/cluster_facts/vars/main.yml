---
# Search order for the pgmahout binary on the controller. This tree's build comes first, so that the roles and the tool
# have the same version.
__cluster_facts_candidates:
  - "{{ __cluster_facts_root }}/build/release/tools/pgmahout"
  - /usr/local/bin/pgmahout
  - /usr/bin/pgmahout
__cluster_facts_root: "{{ role_path | dirname | dirname }}"
__cluster_facts_binary: >-
  {{ cluster_facts_command if cluster_facts_command | length > 0
  else lookup('ansible.builtin.first_found', {'files': __cluster_facts_candidates, 'skip': true}) | default('', true) }}
__cluster_facts_monitoring: "{{ cluster_facts_result.msg.cluster.monitoring | default({}) }}"
__cluster_facts_server_packages: >-
  {{ pgmahout_packages | default([])
  + cluster_facts_result.msg.hosts[inventory_hostname].layout.extension_packages | default([])
  + (['pgbackrest'] if cluster_facts_result.msg.cluster.backup is defined else [])
  + (['prometheus-postgres-exporter'] if __cluster_facts_monitoring.kind is defined else [])
  + (['prometheus', 'prometheus-alertmanager'] if __cluster_facts_monitoring.kind | default('') == 'prometheus'
  else []) }}
# Used only to report where a value is defined; the values themselves come from Ansible.
__cluster_facts_inventories: "{{ ['--inventory'] | product(ansible_inventory_sources) | flatten }}"
__cluster_facts_all_unresolved: >-
  {{ groups['postgres'] | map('extract', hostvars, '__cluster_facts_unresolved') | flatten | unique }}
# Ubuntu's releases are named by year and month, the others' by one number. Debian testing has none.
__cluster_facts_os_version: >-
  {{ ansible_facts['distribution_version'] if ansible_facts['distribution'] == 'Ubuntu'
  else ansible_facts['distribution_major_version'] | regex_replace('^[^0-9].*', '') }}
__cluster_facts_usual_home: "/var/lib/{{ 'postgresql' if ansible_facts['os_family'] == 'Debian' else 'pgsql' }}"
__cluster_facts_disk_gb: "{{ __cluster_facts_certificates.stdout.split('|')[3] | trim | int }}"
__cluster_facts_disk_step: "{{ 10 ** ([__cluster_facts_disk_gb | string | length - 2, 0] | max) }}"
__cluster_facts_address: "{{ pgmahout_address | default(ansible_host | default(inventory_hostname, true), true) }}"
# Maps each address to its device. Device names are never guessed (eth1, ens6, host0 ...).
__cluster_facts_devices: >-
  {%- set found = {} -%}
  {%- for name in ansible_facts['interfaces'] | default([]) | sort -%}
  {%- set device = ansible_facts[name | replace('-', '_')] | default({}) -%}
  {%- set first = [device.ipv4] if device.ipv4 is defined else [] -%}
  {%- for entry in first + device.ipv4_secondaries | default([]) + device.ipv6 | default([]) -%}
  {%- if entry.address is defined -%}
  {%- set _ = found.update({entry.address: device.device | default(name)}) -%}
  {%- endif -%}
  {%- endfor -%}
  {%- endfor -%}
  {{- found -}}
__cluster_facts_host_keys: >-
  {%- set keys = [] -%}
  {%- for kind in ['ed25519', 'ecdsa', 'rsa'] -%}
  {%- set key = ansible_facts['ssh_host_key_' ~ kind ~ '_public'] | default('') -%}
  {%- set type = ansible_facts['ssh_host_key_' ~ kind ~ '_public_keytype'] | default('ssh-' ~ kind) -%}
  {%- if key | length > 0 -%}{%- set _ = keys.append(type ~ ' ' ~ key) -%}{%- endif -%}
  {%- endfor -%}
  {{- keys -}}
