#!/bin/sh
# A value set for a role or a database is not part of the server's configuration, so the value from
# the files is reported instead. psql never waits for a password (-w).
LC_ALL=C PATH=$PATH:/usr/sbin:/sbin PGCONNECT_TIMEOUT=10
export LC_ALL PATH PGCONNECT_TIMEOUT
cd /
list() { command -v pg_lsclusters >/dev/null && pg_lsclusters -h; }
list | sed 's/^/instance=/'
chosen=$(list | awk -v wanted="$1" '
  $4 ~ /^online/ && (wanted == "" || $2 == wanted || $1 "/" $2 == wanted)')
[ "$(printf '%s\n' "$chosen" | grep -c .)" = 1 ] || exit 0
# shellcheck disable=SC2086 # one argument a column
set -- $chosen
printf 'chosen=%s\n' "$chosen"
printf 'package=%s\n' "$(dpkg-query -W -f '${Version}' "postgresql-$1")"
printf 'pgpool=%s\n' "$(apt-cache policy pgpool2 | sed -n 's/^ *Candidate: *//p')"
pgrep -x pgpool >/dev/null && echo pgpool_runs=yes
answer=$(runuser -u "$5" -- psql --cluster "$1/$2" -XAtqw -v ON_ERROR_STOP=1 -d postgres 2>&1 <<'SQL'
set search_path = pg_catalog;
select 'server=' || jsonb_build_object(
  'in_recovery', pg_is_in_recovery(),
  'follows', (select sender_host from pg_stat_wal_receiver limit 1),
  'checksums', current_setting('data_checksums') = 'on',
  'port', current_setting('port')::int,
  'data_directory', current_setting('data_directory'),
  'sessions', (select count(*) from pg_stat_activity where backend_type = 'client backend'),
  'parameters', (
    select jsonb_object_agg(lower(s.name), jsonb_build_object(
      'value', case when s.source in ('database', 'user', 'database user', 'client', 'session')
                    then f.setting else current_setting(s.name) end,
      'is_set', s.source in ('configuration file', 'command line', 'environment variable')
                or f.setting is not null))
    from pg_settings s left join (
      select distinct on (lower(name)) lower(name) as name, setting
      from pg_file_settings where applied order by lower(name), seqno desc) f on f.name = lower(s.name)
    where s.context <> 'internal'),
  'custom', (
    select jsonb_object_agg(lower(name), setting order by seqno) from pg_file_settings
    where applied and name like '%.%'),
  'rules', (
    select jsonb_agg(to_jsonb(r) order by r.place)
    from (select row_number() over () as place, type, database, user_name, address, netmask,
                 auth_method, options from pg_hba_file_rules where error is null) r),
  'roles', (
    select jsonb_agg(jsonb_build_object('name', rolname, 'superuser', rolsuper, 'replication',
      rolreplication, 'login', rolcanlogin, 'stored', rolpassword) order by rolname) from pg_authid),
  'logical_slots', (
    select jsonb_agg(slot_name) from pg_replication_slots where slot_type = 'logical'),
  'standbys', (
    select jsonb_agg(concat(application_name, ' at ', client_addr)) from pg_stat_replication
    where state = 'streaming' and application_name <> 'pg_basebackup')
)::text;
SQL
) && printf '%s\n' "$answer" || printf 'error=%s\n' "$(printf %s "$answer" | tr '\n' ' ')"

# Prints each file that an extension, a C function or a preloaded library
# of any database needs, preceded by the package that owns it.
needed=$(cat <<'SQL'
select :'share' || extname || '.control' from pg_extension
union select regexp_replace(name, '^([$]libdir/|(?!/))', :'lib') from (
  select probin from pg_proc where probin <> ''
  union select btrim(unnest(string_to_array(setting, ',')), ' "') from pg_settings
  where name like '%preload_libraries') libraries (name)
SQL
)
# shellcheck disable=SC2016 # the inner shell expands them
runuser -u "$5" -- psql --cluster "$1/$2" -XAtqw0 -d postgres </dev/null \
  -c 'select datname from pg_catalog.pg_database where datallowconn' |
  xargs -0 -r -n 1 runuser -u "$5" -- sh -c 'printf "%s\n" "$3" |
    PGDATABASE=$4 PGOPTIONS=--search_path=pg_catalog psql --cluster "$1/$2" -XAtqw \
      -v ON_ERROR_STOP=1 -v "share=/usr/share/postgresql/$1/extension/" \
      -v "lib=/usr/lib/postgresql/$1/lib/" || printf "unread=%s\n" "$4"' ask "$1" "$2" "$needed" |
  sort -u | while IFS= read -r file; do
    case $file in unread=*) printf '%s\n' "$file" && continue ;; esac
    file=$(realpath -qe -- "$file.so" || realpath -qe -- "$file") || continue
    grep -qxF -- "$file" "/var/lib/dpkg/info/postgresql-$1.list" && continue
    printf 'addition=%s %s\n' "$(dpkg-query -S "$file" 2>/dev/null | sed -n '$s/[:,].*//p')" "$file"
  done
