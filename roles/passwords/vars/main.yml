---
__passwords_psql:
  - env
  - "PGOPTIONS={{ passwords_layout.session_options | default('') }}"
  - "{{ passwords_layout.postgresql_bin }}/psql"
  - -XAtqw
  - "--host={{ passwords_layout.postgresql_socket }}"
  - "--port={{ passwords_cluster.postgresql.port }}"
  - "--username={{ passwords_cluster.postgresql.superuser }}"
  - --dbname=postgres
__passwords_known: >-
  {{ __passwords_psql + ["--command=select md5(string_agg(rolname || coalesce(rolpassword, ''), ',' order by rolname))
  from pg_authid"] }}
__passwords_known_users: >-
  {{ passwords_users | rejectattr('hashed', 'defined') | items2dict(key_name='name', value_name='password')
  | dict2items(key_name='name', value_name='password') }}
__passwords_changing: >-
  {{ (hostvars[passwords_primary].__passwords_wanted | default({})).places | default([])
  | map('extract', __passwords_known_users) | map(attribute='name') | list }}
__passwords_files: >-
  {{ passwords_manifest
  | selectattr('destination', 'search', '/([.]pgpass|[.]pcppass|pool_passwd|pcp[.]conf|pgbouncer_login)$') | list }}
__passwords_checks: "{{ passwords_manifest | selectattr('destination', 'search', '/pgpool[.]conf$')
  | map(attribute='content') | join | regex_findall('(?m)^(?:health|sr)_check_password = .*$') | join('\n') }}\n"
