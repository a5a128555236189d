---
# This tree's build comes first, so that the roles and the tool have the same version.
__operation_candidates:
  - "{{ role_path | dirname | dirname }}/build/release/tools/pgmahout"
  - /usr/local/bin/pgmahout
  - /usr/bin/pgmahout
__operation_binary: >-
  {{ operation_command if operation_command | length > 0
  else lookup('ansible.builtin.first_found', {'files': __operation_candidates, 'skip': true}) | default('', true) }}
__operation_switchover_words: >-
  {{ (['--allow-slot-loss'] if allow_slot_loss | default(false) | bool else [])
  + (['--allow-unlogged-loss'] if allow_unlogged_loss | default(false) | bool else [])
  + (['--end-transactions'] if end_transactions | default(false) | bool else []) }}
__operation_slowness: >-
  {{ hostvars[(groups['postgres'] | default([]) + [inventory_hostname]) | first].pgmahout_slowness | default(1) }}
__operation_inventories: "{{ ['--inventory'] | product(ansible_inventory_sources) | flatten }}"
# The settings as Ansible resolved them, if the role cluster_facts stored them. Otherwise the command reads the
# inventory itself.
__operation_settings: >-
  {%- set known = {} -%}
  {%- for node in groups['postgres'] | default([]) -%}
  {%- if hostvars[node].cluster_facts_settings is defined -%}
  {%- set _ = known.update({node: {'settings': hostvars[node].cluster_facts_settings}}) -%}
  {%- endif -%}
  {%- endfor -%}
  {{- known -}}
# The command's JSON output; empty if it exited before printing any.
__operation_answer: >-
  {{ (__operation_run.stdout | from_json) if __operation_run.stdout | default('') is match('{') else {} }}
__operation_complaint: >-
  {%- if __operation_answer.error | default(none) is none -%}
  {{- operation_name ~ ': ' ~ (__operation_run.stdout_lines + __operation_run.stderr_lines) | join(' ') -}}
  {%- else -%}
  {{- __operation_answer.error.what | regex_replace('[.]$', '') -}}
  {%- for condition in __operation_answer.preconditions | default([]) if not condition.holds -%}
  {{- '. Failed check: ' ~ condition.what ~ ' (' ~ condition.evidence ~ '; ' ~ condition.next ~ ')' -}}
  {%- endfor -%}
  {{- '. ' ~ __operation_answer.error.next -}}
  {%- endif -%}
__operation_changing_primary: [switchover, restart, update, reboot]
