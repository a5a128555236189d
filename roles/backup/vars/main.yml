---
__backup_unit: "{{ backup_layout.archive_service }}.service"
__backup_timer: "{{ backup_layout.backup_service }}.timer"
__backup_state: "{{ backup_units[backup_layout.archive_service] | default({}) }}"
__backup_runs: "{{ __backup_state.active | default('') in ['active', 'activating', 'reloading'] }}"
__backup_prove: ["{{ backup_layout.libexec }}/backup", prepare]
__backup_answer: command="{{ backup_layout.libexec }}/backup answer"
__backup_complaints: >-
  {%- set said = [] -%}
  {%- for node in ansible_play_hosts -%}
  {%- for name in ['backup_moved', 'backup_prepared', 'backup_reached']
  if (hostvars[node][name] | default({})).rc | default(0) != 0 -%}
  {%- set result = hostvars[node][name] -%}
  {%- set _ = said.append((result.stderr | default(result.msg, true)).split(' error: ', 1) | last) -%}
  {%- endfor -%}
  {%- endfor -%}
  {{- said -}}
__backup_moves: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__backup_leaves', 'defined')
  | selectattr('__backup_leaves') | list | length > 0 }}
__backup_has_second: >-
  {{ backup_manifest | selectattr('destination', 'search', '-second[.]timer$') | list | length > 0 }}
__backup_second_units:
  - "{{ backup_layout.archive_service }}-second.service"
  - "{{ backup_layout.backup_service }}-second.timer"
__backup_second_state: "{{ backup_units[backup_layout.archive_service ~ '-second'] | default({}) }}"
