---
__postgresql_is_primary: "{{ inventory_hostname == postgresql_primary }}"
__postgresql_was_running: "{{ postgresql_server.in_recovery is defined }}"
__postgresql_data_directory: "{{ postgresql_cluster.postgresql.data_directory }}"
# The same name as a clone's work directory, so that a clone removes leftovers too.
__postgresql_new_data: "{{ __postgresql_data_directory }}.pgmahout-new"
# The parent belongs to the server's user: a clone is made beside the data directory and then swapped in.
__postgresql_directories:
  - path: "{{ __postgresql_data_directory | dirname }}"
    mode: "0750"
  - path: "{{ postgresql_cluster.postgresql.archive_directory }}"
    mode: "0700"
# Prints each argument, unless it is missing, owned by the user ($0), or empty and owned by root.
__postgresql_look_at_tablespaces: |
  for place; do
    case $place in /*/*) ;; *) echo "$place"; continue ;; esac
    [ -e "$place" ] || continue
    [ -d "$place" ] && [ "$(stat -Lc %U "$place")" = "$0" ] && continue
    [ -d "$place" ] && [ "$(stat -Lc %u "$place")" = 0 ] && [ -z "$(ls -A "$place")" ] || echo "$place"
  done
__postgresql_configuration: >-
  {{ postgresql_manifest | selectattr('stage', 'equalto', 'postgresql')
  | selectattr('destination', 'search', '/postgresql[.]conf$') | first | default({}) }}
__postgresql_known_configuration: >-
  {{ (postgresql_files_known[__postgresql_configuration.destination | default('')] | default({})).checksum
  | default('') }}
__postgresql_refused_groups: >-
  {{ postgresql_manifest | selectattr('destination', 'search', '/pg_hba[.]conf$') | map(attribute='content') | join
  | regex_findall('[+]pgmahout_(?:superusers|replicators)') | unique | list }}
__postgresql_own_roles:
  - "{{ postgresql_cluster.postgresql.superuser }}"
  - "{{ postgresql_cluster.postgresql.replication_user }}"
  - "{{ postgresql_layout.node_role | default('') }}"
# Only for a group that the present file does not name. A member of such a role is refused with it.
__postgresql_shut_out_query: |
  select format(sentence, string_agg(distinct quote_ident(member.rolname), ', '))
    from (values ('+pgmahout_superusers', true, 'These superusers will be refused at the ports of HAProxy, and at '
                  'all others unless a rule of pgmahout_postgresql_hba admits them: %s. Take SUPERUSER from them, '
                  'add such a rule, or set pgmahout_superuser_from_network: true.'),
                 ('+pgmahout_replicators', false, 'These roles with REPLICATION will be refused at the ports of '
                  'HAProxy: %s. Send them to the port of PostgreSQL, or set pgmahout_logical_slots: true.'))
           as kinds (token, super, sentence)
    join pg_roles kind on kind.rolsuper = super and (super or kind.rolreplication)
    join pg_roles member on member.rolcanlogin and (super or not member.rolsuper)
     and pg_has_role(member.oid, kind.oid, 'member')
   where :'groups'::jsonb ? token and not :'own'::jsonb ? member.rolname
     and not exists (select from pg_hba_file_rules where token = any (user_name))
   group by sentence;
__postgresql_unit: "{{ postgresql_layout.postgresql_service }}.service"
__postgresql_unit_state: "{{ postgresql_units[postgresql_layout.postgresql_service] | default({}) }}"
__postgresql_is_in_service: >-
  {{ __postgresql_unit_state.active | default('') == 'active' and __postgresql_unit_state.file | default('') ==
  'enabled' }}
__postgresql_new_cluster: "{{ not postgresql_cluster_exists and __postgresql_is_primary | bool }}"
# A stopped node that would start as a second primary must not be started. A fenced node cannot start; the role standbys
# handles it.
__postgresql_may_start: >-
  {{ __postgresql_is_primary | bool or (postgresql_data.state == 'cluster' and postgresql_data.standby
  and postgresql_data.fence | default('') | length == 0) }}
# For sessions that send passwords: keeps their statements out of the server's log and the statistics views. The
# parameter of an extension is accepted even if the extension is not loaded.
__postgresql_silent_options: >-
  {{ __postgresql_options }}
  -c password_encryption=scram-sha-256 -c standard_conforming_strings=on -c track_activities=off -c log_statement=none
  -c log_min_duration_statement=-1 -c log_min_duration_sample=-1 -c log_transaction_sample_rate=0
  -c log_min_error_statement=panic -c debug_print_parse=off -c debug_print_rewritten=off -c debug_print_plan=off
  -c pg_stat_statements.track=none
__postgresql_md5_users: >-
  {{ postgresql_users | selectattr('name', 'in', postgresql_server.md5_roles | default([]))
  | rejectattr('hashed', 'defined') | list }}
# Roles and databases may have settings of their own; these win.
__postgresql_options: "{{ postgresql_layout.session_options | default('') }}"
__postgresql_psql: "{{ ['env', 'PGOPTIONS=' ~ __postgresql_options] + __postgresql_plain_psql }}"
__postgresql_plain_psql:
  - "{{ postgresql_layout.postgresql_bin }}/psql"
  - -XAtqw
  - "--host={{ postgresql_layout.postgresql_socket }}"
  - "--port={{ postgresql_cluster.postgresql.port }}"
  - "--username={{ postgresql_cluster.postgresql.superuser }}"
  - --dbname=postgres
# Excludes template0 and databases left by an interrupted "drop database" (datconnlimit -2).
__postgresql_databases_query: >-
  select coalesce(json_agg(datname order by datname), '[]') from pg_database where datallowconn and datconnlimit <> -2
__postgresql_contents_query: >-
  select json_object_agg(datname, json_build_array(datcollate, datctype, pg_encoding_to_char(encoding)))
  from pg_database
# Collation, ctype and encoding of each existing database.
__postgresql_there: "{{ __postgresql_contents.stdout | default('{}') | from_json }}"
# A database that differs from template1 in these can only be created from template0.
__postgresql_differs_from_template1: >-
  {{ 'template1' in __postgresql_there and [item.locale | default(__postgresql_there.template1[0]),
  item.locale | default(__postgresql_there.template1[1]), item.encoding | default(__postgresql_there.template1[2])]
  != __postgresql_there.template1 }}
# "de_DE.utf8" equals "de_DE.UTF-8", and PostgreSQL stores "POSIX" as "C".
__postgresql_left: >-
  {%- set left = [] -%}
  {%- for wanted in postgresql_databases if wanted.name in __postgresql_there -%}
  {%- set has = __postgresql_there[wanted.name] -%}
  {%- set wants = [wanted.locale | default(has[0]), wanted.locale | default(has[1]),
  wanted.encoding | default(has[2])] -%}
  {%- if has | join(' ') | lower | replace('-', '') != wants | join(' ') | lower | replace('-', '') |
  replace('posix', 'c') -%}
  {%- set _ = left.append(wanted.name ~ ' (' ~ has | unique | join(', ') ~ '; the inventory says '
  ~ wants | unique | join(', ') ~ ')') -%}
  {%- endif -%}
  {%- endfor -%}
  {{- left -}}
__postgresql_no_locale: >-
  {{ inventory_hostname }} lacks a locale that databases use, and cannot make it:
  {{ __postgresql_locales.stderr_lines | default([]) | join(' ') }}. Correct the locale in pgmahout_databases, or make
  it there (on EL by a package like glibc-langpack-de), then run again.
# One REVOKE for each function of pgpool_recovery that PUBLIC may execute in the current database.
__postgresql_revoke_query: >-
  select format('revoke execute on function %s from public', p.oid::regprocedure) from pg_extension e
  join pg_depend d on d.refclassid = 'pg_extension'::regclass and d.refobjid = e.oid and d.deptype = 'e'
  join pg_proc p on d.classid = 'pg_proc'::regclass and d.objid = p.oid
  where e.extname = 'pgpool_recovery'
  and exists (select from aclexplode(coalesce(p.proacl, acldefault('f', p.proowner))) where grantee = 0) order by 1;
# Ansible releases differ in how they read a backslash in an expression.
__postgresql_backslash: "\\"
# A URI, because a line end in a quoted name would end psql's command, and the rest would run as SQL.
__postgresql_revoke_script: |
  {% for name in __postgresql_all_databases.stdout | default('[]') | from_json %}
  \connect -reuse-previous=on postgresql:///{{ name | urlencode }}
  {{ __postgresql_revoke_query }}
  {% if not ansible_check_mode %}
  \gexec
  {% endif %}
  {% endfor %}
# pg_file_settings also reports a parameter that needs a restart as an error; this query does not. A parameter removed
# from the file has no row of its own: its name appears only in the message. The recovery targets, which
# Patroni removes after a promotion, mean nothing to a primary.
__postgresql_files_query: >-
  select json_build_object(
  'pending', (select coalesce(json_agg(json_build_object('name', s.name, 'live', s.setting, 'file', f.setting)
  order by s.name), '[]') from pg_settings s left join (select distinct on (name) name, setting from pg_file_settings
  order by name, seqno desc) f using (name) where s.pending_restart
  and (pg_is_in_recovery() or s.name !~ '^recovery_target')),
  'errors', (select coalesce(json_agg(e.message order by e.message), '[]') from (
  select concat(sourcefile, ':', sourceline, ': ', name, ': ', error) as message from pg_file_settings
  where error is not null and not exists (select from pg_settings p where p.pending_restart
  and (p.name = pg_file_settings.name
  or (pg_file_settings.name is null and strpos(error, concat('"', p.name, '"')) > 0)))
  union all
  select concat('pg_hba.conf:', line_number, ': ', error) from pg_hba_file_rules where error is not null) e))
__postgresql_is_run_by_manager: >-
  {{ postgresql_layout.manager_service | default('') == postgresql_layout.postgresql_service }}
__postgresql_of_turn: "{{ hostvars[postgresql_turn].__postgresql_restarted }}"
__postgresql_initdb:
  - "{{ postgresql_layout.postgresql_bin }}/initdb"
  - --pgdata={{ __postgresql_new_data }}
  - --data-checksums
  - --encoding=UTF8
  - --locale=C.UTF-8
  - --auth-local=peer
  - --auth-host=scram-sha-256
  - --username={{ postgresql_cluster.postgresql.superuser }}
# It has the same order, and no new C library can change it.
__postgresql_builtin_collation: >-
  {{ ['--locale-provider=builtin', '--builtin-locale=C.UTF-8']
  if postgresql_cluster.postgresql.version | string is version('17', '>=') else [] }}
# The server has no such library until it has restarted.
__postgresql_waiting_extensions: >-
  {{ postgresql_extensions | selectattr('preloaded', 'defined') | list if not postgresql_restart_primary | bool
  and 'shared_preload_libraries' in postgresql_pending | default([]) | map(attribute='name') else [] }}
__postgresql_with_rights: >-
  {{ (postgresql_databases | selectattr('readers', 'defined') | list
  + postgresql_databases | selectattr('writers', 'defined') | list) | map(attribute='name') | unique | list }}
# A script prints each statement that it runs; in check mode it only prints them.
__postgresql_script: >-
  {{ __postgresql_psql + ['--set=ON_ERROR_STOP=1', '--set=runs=' ~ (not ansible_check_mode),
  '--set=databases=' ~ postgresql_databases | to_json] }}
