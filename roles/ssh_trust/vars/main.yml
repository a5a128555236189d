---
# sshd runs the forced command through the user's shell.
__ssh_trust_asker: PGMAHOUT_ASKER=node
# In check mode a node may have no key yet.
__ssh_trust_known: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('ssh_trust_key', 'defined')
  | map(attribute='ssh_trust_key') | selectattr('public_key', 'defined') | map(attribute='public_key') | select
  | list }}
# Type and key only, because users may edit the comment.
__ssh_trust_pattern: >-
  {%- set patterns = [] -%}
  {%- for key in __ssh_trust_known -%}
  {%- set _ = patterns.append(key.split()[:2] | join(' ') | regex_escape) -%}
  {%- endfor -%}
  {{- patterns | join('|') -}}
__ssh_trust_file: "{{ ssh_trust_home }}/.ssh/{{ ssh_trust_key_name }}"
