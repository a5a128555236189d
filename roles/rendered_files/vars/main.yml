---
__rendered_files_wanted: "{{ rendered_files_manifest | selectattr('stage', 'equalto', rendered_files_stage) | list }}"
# The current file in a loop over destinations.
__rendered_files_file: "{{ __rendered_files_wanted | selectattr('destination', 'equalto', item) | first }}"
# Where replaced configuration files are saved.
__rendered_files_kept: /var/backups/pgmahout/replaced
# Files that were replaced since the service has read them.
__rendered_files_to_put_back: >-
  {%- set old = __rendered_files_old.files | selectattr('mtime', 'gt', rendered_files_since | float)
  | map(attribute='path') | list -%}
  {%- set back = [] -%}
  {%- for file in __rendered_files_wanted if __rendered_files_kept ~ file.destination in old
  and file.destination is search(rendered_files_which) -%}
  {%- set _ = back.append(file.destination) -%}
  {%- endfor -%}
  {{- back -}}
