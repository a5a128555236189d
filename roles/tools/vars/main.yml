---
# The same search order as in the roles that run the command.
__tools_commands: >-
  {{ [tools_command] if tools_command | length > 0 else [__tools_build ~ '/tools/pgmahout', '/usr/local/bin/pgmahout',
  '/usr/bin/pgmahout'] }}
__tools_command: >-
  {{ lookup('ansible.builtin.first_found', {'files': __tools_commands, 'skip': true}) | default('', true) }}
__tools_extension: "{{ 'deb' if ansible_facts['os_family'] == 'Debian' else 'rpm' }}"
# Search order for the node package on the controller: this tree's build, then the one inside the installed package.
__tools_build: "{{ role_path | dirname | dirname }}/build/release"
__tools_carried: /usr/lib/pgmahout
__tools_places:
  - [pgmahout-node, "{{ __tools_build }}"]
  - [pgmahout-node, "{{ __tools_carried }}"]
__tools_candidates: >-
  {%- set found = [] -%}
  {%- for name, folder in __tools_places if folder is directory -%}
  {%- set _ = found.extend(lookup('ansible.builtin.fileglob', folder ~ '/' ~ name ~ '*.' ~ __tools_extension,
  wantlist=true) | sort | reverse) -%}
  {%- endfor -%}
  {{- found -}}
__tools_file: "{{ tools_package if tools_package | length > 0 else (__tools_candidates | first | default('')) }}"
__tools_format: "${Architecture}\n${Depends}"
__tools_no_terminal: "Defaults:{{ tools_os_user }} !requiretty"
__tools_cache: /var/cache/pgmahout
__tools_marker: "{{ __tools_cache }}/package.sha256"
__tools_marker_content: "{{ __tools_stat.stat.checksum }}\n"
__tools_copy: "{{ __tools_cache }}/{{ __tools_file | basename }}"
__tools_unpacked: "{{ __tools_cache }}/unpacked"
__tools_chosen: "{{ __tools_inner.files | default([]) | map(attribute='path') | first | default(__tools_copy) }}"
__tools_services: "{{ [tools_layout.guard_service, tools_layout.heal_service] }}"
# Optional services, which also run the installed executables.
__tools_further_services: >-
  {{ [tools_layout.archive_service | default('pgmahout-archive'), 'pgmahout-archive-second',
  tools_layout.metrics_service | default('pgmahout-metrics')] }}
# A service in a restart loop is "activating" between attempts.
__tools_running: >-
  {{ tools_units | dict2items | selectattr('key', 'in', __tools_services + __tools_further_services)
  | selectattr('value.active', 'in', ['active', 'activating']) | map(attribute='key') | list }}
__tools_starts: >-
  {{ tools_units | dict2items | selectattr('key', 'in', __tools_services) | map(attribute='value')
  | selectattr('started', 'defined') | map(attribute='started') | list }}
__tools_all_run: "{{ __tools_starts | length == __tools_services | length }}"
__tools_started: "{{ __tools_starts | min | default(0) }}"
# The services still run the previous package, because a run stopped between installation and restart.
__tools_is_newer: >-
  {{ __tools_all_run | bool
  and (tools_files_known[__tools_marker] | default({})).written | default(0) > __tools_started | float }}
