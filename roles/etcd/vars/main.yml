---
__etcd_state: "{{ etcd_units['pgmahout-etcd'] | default({}) }}"
__etcd_runs: "{{ __etcd_state.active | default('') == 'active' }}"
__etcd_hosts: "{{ etcd_members | map(attribute='name') | list }}"
__etcd_is_member: "{{ inventory_hostname in __etcd_hosts }}"
__etcd_urls: >-
  {{ etcd_members | map(attribute='address') | map('regex_replace', '^(?=.*:)', '[')
  | map('regex_replace', '(?<=[0-9a-fA-F:])$', ']' if ':' in etcd_cluster.network else '')
  | map('regex_replace', '^', 'https://') | list }}
# "postgres1=https://10.0.0.1:2380", in the order of __etcd_hosts.
__etcd_peers: >-
  {{ etcd_members | map(attribute='slot_name') | zip(__etcd_urls) | map('join', '=')
  | product([etcd_cluster.patroni.etcd_peer_port]) | map('join', ':') | list }}
# A dry run skips this role on a bare host, which then has no __etcd_data.
__etcd_is_new: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__etcd_data', 'defined')
  | selectattr('__etcd_data.stat.exists') | list | length == 0 }}
__etcd_authority: "{{ etcd_manifest | selectattr('destination', 'search', '/members[.]crt$') | first }}"
__etcd_script:
  - sh
  - -c
  - "{{ lookup('ansible.builtin.file', 'members') }}"
  - members
  - "{{ etcd_cluster.patroni.etcd_port | string }}"
  - "{{ __etcd_peers | join(' ') }}"
  - "{{ dict(__etcd_hosts | zip(__etcd_peers)).get(inventory_hostname, '') }}"
