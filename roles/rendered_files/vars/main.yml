---
__rendered_files_wanted: "{{ rendered_files_manifest | selectattr('stage', 'equalto', rendered_files_stage) | list }}"
__rendered_files_directories: >-
  {{ __rendered_files_wanted | map(attribute='destination') | map('dirname') | unique | list }}
__rendered_files_prints_missing: for each; do test -d "$each" || printf '%s\n' "$each"; done
# Destinations that are missing or differ, by the probe's data. On an up-to-date cluster this needs no round trip,
# whereas a loop of copies would need two per file.
__rendered_files_differing: >-
  {%- set differing = [] -%}
  {%- for file in __rendered_files_wanted -%}
  {%- set now = rendered_files_known[file.destination]
  | default({'checksum': '', 'owner': '', 'group': '', 'mode': ''}) -%}
  {%- if now.checksum != file.content | hash('sha1') or now.owner != file.owner or now.group != file.group
  or now.mode | int(0, 8) != file.mode | int(0, 8) -%}
  {%- set _ = differing.append(file.destination) -%}
  {%- endif -%}
  {%- endfor -%}
  {{- differing -}}
# Up-to-date files that their service has not read, because a run stopped between copy and reload. Files dated in the
# future are ignored; otherwise a clock that was wrong once would cause a reload in every run.
__rendered_files_unread: >-
  {%- set unread = [] -%}
  {%- for file in __rendered_files_wanted if file.on_change in rendered_files_read
  and file.destination not in __rendered_files_differing -%}
  {%- set written = (rendered_files_known[file.destination] | default({})).written | default(0) -%}
  {%- if written > rendered_files_read[file.on_change] and written <= now(utc=true).timestamp() -%}
  {%- set _ = unread.append(file) -%}
  {%- endif -%}
  {%- endfor -%}
  {{- unread -}}
__rendered_files_to_copy: >-
  {{ __rendered_files_wanted | selectattr('destination', 'in', __rendered_files_differing) | list }}
# The current file in a loop over destinations.
__rendered_files_file: "{{ __rendered_files_wanted | selectattr('destination', 'equalto', item) | first }}"
# Where replaced configuration files are saved.
__rendered_files_kept: /var/backups/pgmahout/replaced
# Only a file that the service has read is worth saving. Passwords and keys are never saved, because old ones would not
# match those of the other nodes.
__rendered_files_is_in_use: >-
  {{ __rendered_files_file.destination is search('[.](conf|cfg)$') and __rendered_files_file.on_change in
  rendered_files_read and (rendered_files_known[item] | default({})).written | default(0) | float
  <= rendered_files_read[__rendered_files_file.on_change] | float }}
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
