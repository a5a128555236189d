---
__backup_host_user: "{{ backup_host_wanted.user }}"
__backup_host_home: /var/lib/{{ backup_host_wanted.user }}
__backup_host_key: "{{ backup_host_wanted.etc }}/id_ed25519"
# A witness has no pgBackRest.
__backup_host_nodes: >-
  {{ backup_host_cluster.nodes | selectattr('witness', 'undefined') | map(attribute='name') | list }}
__backup_host_name: >-
  {{ backup_host_wanted.host if backup_host_wanted.port == 22
  else '[' ~ backup_host_wanted.host ~ ']:' ~ backup_host_wanted.port }}
__backup_host_known: >-
  {%- set lines = [] -%}
  {%- for kind in ['ed25519', 'ecdsa', 'rsa'] if 'ssh_host_key_' ~ kind ~ '_public' in ansible_facts -%}
  {%- set fact = 'ssh_host_key_' ~ kind ~ '_public' -%}
  {%- set _ = lines.append([__backup_host_name, ansible_facts[fact ~ '_keytype'], ansible_facts[fact]] | join(' ')) -%}
  {%- endfor -%}
  {{- lines -}}
# A node may reach this host through another network than the cluster's, or from the virtual address.
__backup_host_authorized: >-
  {%- set lines = [] -%}
  {%- for key in __backup_host_node_keys.results if key.rc | default(1) == 0 -%}
  {%- set facts = hostvars[key.item].ansible_facts -%}
  {%- set addresses = facts.all_ipv4_addresses + facts.all_ipv6_addresses | reject('match', 'fe80') | list
  + [backup_host_cluster.vip] | select | list -%}
  {%- set _ = lines.append('from="' ~ addresses | unique | sort | join(',') ~ '",restrict,command="'
  ~ backup_host_wanted.etc ~ '/serve" ' ~ key.stdout.split()[:2] | join(' ')) -%}
  {%- endfor -%}
  {{- lines -}}
