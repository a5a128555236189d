---
__adoption_postgresql: "{{ adoption_cluster.postgresql }}"
__adoption_superuser: "{{ __adoption_postgresql.superuser }}"
__adoption_is_here: "{{ inventory_hostname == adoption_host }}"
# Connects as the server's owner: the cluster's superuser may be rejected until the files are in place.
__adoption_psql:
  - "{{ adoption_layout.postgresql_bin }}/psql"
  - -XAtqw
  - --set=ON_ERROR_STOP=1
  - "--host={{ adoption_layout.postgresql_socket }}"
  - "--port={{ __adoption_postgresql.port }}"
  - "--username={{ adoption_os_user }}"
  - --dbname=postgres
# Finds what other machines need to be standbys of this server, and whether it can be cloned without a restart. The
# collations C and POSIX do not depend on the C library.
__adoption_query: >-
  select json_build_object(
  'hba_file', current_setting('hba_file'),
  'ident_file', current_setting('ident_file'),
  'libraries', (select coalesce(json_agg(distinct trim(both from trim(both '"' from trim(both from name)))), '[]')
  from unnest(string_to_array(current_setting('shared_preload_libraries'), ',')) name where trim(both from name) != ''),
  'databases', (select json_agg(datname) from pg_database where datallowconn),
  'locales', (select coalesce(json_agg(distinct name), '[]') from (
  select datcollate from pg_database union select datctype from pg_database
  union select setting from pg_settings where name in ('lc_messages', 'lc_monetary', 'lc_numeric', 'lc_time')) l (name)
  where upper(name) not in ('', 'C', 'POSIX')),
  'sorted', exists (select from pg_database where upper(split_part(datcollate, '.', 1)) not in ('C', 'POSIX')),
  'tablespaces', (select coalesce(json_agg(pg_tablespace_location(oid)), '[]') from pg_tablespace
  where pg_tablespace_location(oid) != ''),
  'altered', exists (select from pg_file_settings where sourcefile like '%/postgresql.auto.conf'),
  'set', (select json_agg(distinct lower(name)) from pg_file_settings where applied),
  'streams', exists (select from pg_stat_wal_receiver where status = 'streaming'),
  'slot', current_setting('primary_slot_name'),
  'delayed', current_setting('recovery_min_apply_delay') != '0',
  'synchronous', current_setting('synchronous_standby_names') != '',
  'can_be_copied', current_setting('wal_level') != 'minimal' and current_setting('max_wal_senders')::int >=
  {{ 2 * ansible_play_hosts_all | length }} and current_setting('max_replication_slots')::int >=
  {{ ansible_play_hosts_all | length }} and regexp_split_to_array(current_setting('listen_addresses'), '[ ,]+')
  && array['*', '0.0.0.0', '{{ adoption_address }}'])
__adoption_functions_query: select distinct probin from pg_proc where probin != ''
__adoption_libraries: >-
  {{ (hostvars[adoption_host].__adoption_functions.results | default([]) | map(attribute='stdout_lines') | flatten
  + __adoption_answer.libraries) | unique }}
# Quoted as in postgresql.conf.
__adoption_altered_query: >-
  select concat(name, ' = ''', replace(replace(setting, '\', '\\'), '''', ''''''), '''') from pg_file_settings
  where sourcefile like '%/postgresql.auto.conf' order by seqno
__adoption_altered: pgmahout-altered.conf
__adoption_answer: "{{ hostvars[adoption_host].__adoption_asked.stdout | from_json }}"
__adoption_own_answer: "{{ __adoption_asked.stdout | from_json }}"
__adoption_slot: "{{ (adoption_cluster.nodes | selectattr('name', 'equalto', inventory_hostname) | first).slot_name }}"
# As "pgmahout clone" writes it. It is installed with the other files, so an interrupted run cannot leave a standby
# without a primary.
__adoption_conninfo: >-
  host='{{ adoption_address }}' port={{ __adoption_postgresql.port }}
  user='{{ __adoption_postgresql.replication_user | replace(__adoption_backslash, __adoption_backslash * 2)
  | replace("'", __adoption_backslash ~ "'") }}'
  passfile='{{ adoption_layout.postgres_home }}/.pgpass' application_name='{{ inventory_hostname }}'
  connect_timeout=5 keepalives=1 keepalives_idle=5 keepalives_interval=2 keepalives_count=3 tcp_user_timeout=10000{{
  " sslmode=verify-full sslrootcert='/etc/pgmahout/tls/ca.crt'"
  if adoption_cluster.tls | default('') == 'required' else '' }}
__adoption_backslash: '\' # Ansible releases differ in how they read a backslash in an expression
__adoption_way_to_primary:
  destination: "{{ __adoption_postgresql.data_directory }}/postgresql.auto.conf"
  mode: "0600"
  content: |
    primary_conninfo = '{{ __adoption_conninfo | replace(__adoption_backslash, __adoption_backslash * 2)
    | replace("'", "''") }}'
    primary_slot_name = '{{ __adoption_slot }}'
__adoption_of_standbys: >-
  {{ '' if adoption_standbys | length == 0 else ' The standby on ' ~ adoption_standbys | join(', ')
  ~ ' restarts first; the parameters and access rules of the cluster replace its own.' }}
__adoption_roles:
  - {database: all, name: "{{ __adoption_superuser }}"}
  - {database: all, name: "{{ adoption_cluster.pgpool.user }}"}
  - {database: replication, name: "{{ __adoption_postgresql.replication_user }}"}
__adoption_certificate: /etc/pgmahout/tls/postgresql.pem
__adoption_mark: "# {mark} of what pgmahout adds until its own files are in place"
# These rules come first and name only our roles, so they do not affect any other client.
__adoption_access: |-
  local all "{{ __adoption_superuser | replace('"', '""') }}" peer map=pgmahout
  {% for address in adoption_addresses %}
  {% for role in __adoption_roles %}
  {% set name = role.name | replace('"', '""') %}
  host {{ role.database }} "{{ name }}" {{ address }}/{{ 128 if ':' in address else 32 }} scram-sha-256
  {% endfor %}
  {% endfor %}
# Parameters set on the server since "pgmahout init" described it, except the node-specific ones.
__adoption_lost: >-
  {{ __adoption_answer.set | difference(hostvars[adoption_host].adoption_parameters | default([])) | reject('match',
  '^(primary_|recovery_|archive_cleanup|synchronous_standby|config_file|promote_trigger)') | list }}
__adoption_forgotten: >-
  {{ '' if __adoption_lost | length == 0 else ' The restart resets ' ~ __adoption_lost | join(', ')
  ~ ' (set on the server, but missing from pgmahout_postgresql_settings).' }}
__adoption_files: >-
  {{ adoption_manifest | selectattr('stage', 'equalto', 'postgresql')
  | rejectattr('destination', 'equalto', __adoption_certificate) | list }}
__adoption_kept: "/var/backups/pgmahout/{{ adoption_layout.postgresql_conf | dirname | basename }}-{{
  adoption_layout.postgresql_conf | basename }}"
