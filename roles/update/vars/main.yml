---
# The pgmahout package is in no repository; the role tools installs it.
__update_packages: >-
  {%- set names = [] -%}
  {%- for change in update_node.packages if change.name != 'pgmahout-node' -%}
  {%- set _ = names.append(change.name ~ '=' ~ change.candidate) -%}
  {%- endfor -%}
  {{- names -}}
__update_ours: "{{ update_node.packages | selectattr('name', 'equalto', 'pgmahout-node') | list | length > 0 }}"
__update_stays_primary: "{{ update_keeps_primary | bool and __update_recovery.stdout | default('') == 'f' }}"
__update_is_run_by_manager: "{{ update_layout.manager_service | default('') == update_layout.postgresql_service }}"
__update_proxies: {haproxy: proxy_service, pgbouncer: pooler_service}
__update_is_in_recovery:
  - env
  - "PGOPTIONS={{ update_layout.session_options | default('') }}"
  - "{{ update_layout.postgresql_bin }}/psql"
  - -XAtqw
  - "--host={{ update_layout.postgresql_socket }}"
  - "--port={{ update_cluster.postgresql.port }}"
  - "--username={{ update_cluster.postgresql.superuser }}"
  - --dbname=postgres
  - --command=select pg_is_in_recovery()
