---
__upgrade_home: /etc/pgmahout/upgrade
__upgrade_new_settings:
  pgmahout_postgresql_version: "{{ upgrade_record.to }}"
  pgmahout_postgresql_data_directory: "{{ upgrade_record.data_directory }}"
  pgmahout_postgresql_archive_directory: "{{ upgrade_record.archive_directory }}"
__upgrade_machines: >-
  {%- set machines = {} -%}
  {%- for name, machine in upgrade_machines.items() -%}
  {%- set given = machine.settings | b64decode | from_json -%}
  {%- set new = given | combine({'settings': given.settings | combine(__upgrade_new_settings)}) -%}
  {%- set _ = machines.update({name: machine | combine({'settings': new | to_json | b64encode})}) -%}
  {%- endfor -%}
  {{- machines -}}
__upgrade_directories:
  - path: "{{ upgrade_record.data_directory | dirname }}"
    mode: "0750"
  - path: "{{ upgrade_record.archive_directory }}"
    mode: "0700"
# The recovery scripts lie in the data directory, and go with the data.
__upgrade_old_paths: >-
  {{ upgrade_host.files | reject('in', upgrade_new_host.files) | rejectattr('stage', 'equalto', 'recovery')
  | map(attribute='destination') | list }}
# The new unit gets its gate at once, because systemd takes long to read it.
__upgrade_new_files: >-
  {%- set files = [] -%}
  {%- for file in upgrade_new_host.files if file not in upgrade_host.files and file.stage != 'recovery' -%}
  {%- set kept = file | combine({'stage': 'node', 'on_change': 'none'}) -%}
  {%- set place = __upgrade_home ~ '/' ~ upgrade_record.to ~ file.destination -%}
  {%- set _ = files.append(kept | combine({'destination': place})) -%}
  {%- if '/postgresql@' in file.destination -%}{%- set _ = files.append(kept) -%}{%- endif -%}
  {%- endfor -%}
  {{- files -}}
__upgrade_of_root: {stage: node, on_change: none, owner: root, group: root, secret: false}
__upgrade_own_files: >-
  {{ [{'destination': '/etc/sudoers.d/pgmahout-upgrade', 'mode': '0440', 'validate': 'visudo -cf %s',
  'content': __upgrade_sudoers},
  {'destination': __upgrade_home ~ '/files', 'mode': '0755',
  'content': lookup('ansible.builtin.file', 'files', rstrip=false)},
  {'destination': '/etc/systemd/system/pgmahout-upgrade.service', 'mode': '0644', 'content': __upgrade_unit}]
  | map('combine', __upgrade_of_root) | list }}
__upgrade_sudoers: |
  # Written by pgmahout for an upgrade, and removed at its end.
  postgres ALL=(root) NOPASSWD: {{ __upgrade_home }}/files serve {{ upgrade_record.from | int }}
  postgres ALL=(root) NOPASSWD: {{ __upgrade_home }}/files serve {{ upgrade_record.to | int }}
  postgres ALL=(root) NOPASSWD: {{ __upgrade_home }}/files settle
  postgres ALL=(root) NOPASSWD: {{ __upgrade_home }}/files end
  postgres ALL=(root) NOPASSWD: /usr/bin/systemctl start pgmahout-upgrade
  postgres ALL=(root) NOPASSWD: /usr/bin/systemctl stop pgmahout-upgrade
__upgrade_unit: |
  # Written by pgmahout for an upgrade, and removed at its end.
  [Unit]
  Description=pgmahout: the major version of PostgreSQL that does not serve
  RequiresMountsFor="{{ upgrade_old_data_directory }}" "{{ upgrade_record.data_directory }}"
  ConditionPathExists={{ upgrade_host.layout.state }}/upgrade/start
  Wants=network-online.target
  After=network-online.target
  StartLimitIntervalSec=0

  [Service]
  Type=notify
  User=postgres
  Group=postgres
  ExecStart=/bin/sh {{ upgrade_host.layout.state }}/upgrade/start
  KillMode=mixed
  KillSignal=SIGINT
  TimeoutStartSec=infinity
  Restart=on-failure
  RestartSec=5s
  SyslogIdentifier=pgmahout-upgrade

  [Install]
  WantedBy=multi-user.target
