---
__guard_services: "{{ [guard_layout.guard_service, guard_layout.heal_service] }}"
# Services that are not running or not enabled.
__guard_missing: >-
  {{ __guard_services | difference(guard_units | dict2items | selectattr('value.active', 'equalto', 'active')
  | selectattr('value.file', 'equalto', 'enabled') | map(attribute='key') | list) }}
__guard_show_names:
  - env
  - "PGOPTIONS={{ guard_layout.session_options | default('') }}"
  - "{{ guard_layout.postgresql_bin }}/psql"
  - -XAtqw
  - "--host={{ guard_layout.postgresql_socket }}"
  - "--port={{ guard_cluster.postgresql.port }}"
  - "--username={{ guard_cluster.postgresql.superuser }}"
  - --dbname=postgres
  - --command=show synchronous_standby_names
# Patroni sorts the names, and quotes only those that need it.
__guard_names_are_set: >-
  {{ __guard_names.rc | default(1) == 0 and __guard_names.stdout | default('') | regex_findall('[^ "(),]+') | sort
  == guard_synchronous_names | regex_findall('[^ "(),]+') | sort }}
