#pragma once

// The rows of these queries are the id of a precondition and what breaks it. The id "note" is for
// what the user should know, but need not mend. $1 says whether the upgrade is online, and $2 is
// the new major version.
namespace pgmahout::act::upgrade {

/// From 17 on pg_upgrade takes along the slots whose clients have read everything.
inline constexpr const char* kClusterObstacles = R"(
  SELECT 'upgrade.slots', slot_name || CASE WHEN may_go THEN ', which no client reads' ELSE '' END
    FROM pg_replication_slots, (SELECT NOT $1::bool AND current_setting('server_version_num')::int >= 170000) AS slots (may_go)
   WHERE slot_type = 'logical' AND NOT temporary AND NOT starts_with(slot_name, 'pgmahout_upgrade_') AND NOT (may_go AND active)
  UNION ALL
  SELECT 'upgrade.subscriptions', subname FROM pg_subscription WHERE subname <> 'pgmahout_upgrade'
  UNION ALL
  SELECT 'upgrade.transactions', format('the prepared transaction %L', gid) FROM pg_prepared_xacts
   WHERE prepared < now() - interval '15 s'
  UNION ALL
  SELECT 'upgrade.transactions', format('process %s of %s has written for %s', pid, usename, date_trunc('second', now() - xact_start))
    FROM pg_stat_activity WHERE $1 AND backend_xid IS NOT NULL AND xact_start < now() - interval '15 s'
  UNION ALL
  SELECT 'upgrade.wal_level', 'it is ' || setting FROM pg_settings WHERE $1 AND name = 'wal_level' AND setting <> 'logical'
  UNION ALL
  SELECT 'upgrade.copyable', format('the tablespace %I', spcname) FROM pg_tablespace WHERE $1 AND oid >= 16384
  UNION ALL
  SELECT 'upgrade.copyable', 'the jobs of ' || library[1]
    FROM regexp_matches(current_setting('shared_preload_libraries'), 'pg_cron|timescaledb|citus|pglogical|\w+_bgw', 'g')
      AS library WHERE $1
  UNION ALL
  SELECT 'upgrade.capacity', format('%s is %s, and %s are needed', name, setting, databases + more)
    FROM (SELECT count(*) FROM pg_database WHERE datallowconn AND NOT datistemplate) AS counted (databases),
         (SELECT count(*) + 1 FROM pg_replication_slots WHERE NOT starts_with(slot_name, 'pgmahout_upgrade_')) AS used (slots),
         LATERAL (VALUES ('max_replication_slots', slots), ('max_wal_senders', slots + 1), ('max_worker_processes', 2))
           AS needs (name, more)
    JOIN pg_settings USING (name) WHERE $1 AND setting::int < databases + more
  UNION ALL
  SELECT 'note', format('from PostgreSQL 16 on, %I can change only the roles that it has WITH ADMIN OPTION', rolname)
    FROM pg_roles WHERE rolcreaterole AND NOT rolsuper AND current_setting('server_version_num')::int < 160000 AND $2::int >= 16)";

/// $1 is the seconds of a build, in which nobody reads its slots. The rate is that since the last
/// checkpoint began.
inline constexpr const char* kWriteRateObstacle = R"(
  SELECT 'upgrade.write_rate', format('%s of WAL a second fill max_slot_wal_keep_size of %s in %s s, and the build takes about %s s',
                                      pg_size_pretty(rate), pg_size_pretty(kept), kept / rate, $1::bigint)
    FROM (SELECT ((pg_current_wal_lsn() - redo_lsn) / greatest(extract(epoch FROM now() - checkpoint_time), 60))::bigint
            FROM pg_control_checkpoint()) AS wal (rate),
         (SELECT setting::bigint << 20 FROM pg_settings WHERE name = 'max_slot_wal_keep_size') AS slots (kept)
   WHERE kept >= 0 AND rate * $1 > kept)";

/// For the online way, with kUsersTables in {0} and the new version in {1}. A subscriber finds a
/// row by the table's key. Without one it compares every column, and so every part of a column's
/// type. No generated column is sent, and 18 wants all of an identity to be sent.
inline constexpr const char* kIdentityObstacles = R"(
  WITH RECURSIVE tables AS (
    SELECT t.*, (SELECT indkey::int2[] FROM pg_index WHERE indrelid = t.oid AND indimmediate AND indisvalid
                    AND CASE relreplident WHEN 'i' THEN indisreplident WHEN 'n' THEN false ELSE indisprimary END) AS key
      FROM ({0}) AS t WHERE relpersistence = 'p'),
  parts (name, attname, type) AS (
    SELECT name, attname, atttypid FROM tables t JOIN pg_attribute ON attrelid = t.oid AND attnum > 0 AND NOT attisdropped
     WHERE relreplident = 'f' AND key IS NULL
    UNION
    SELECT name, parts.attname, inside FROM parts JOIN pg_type y ON y.oid = type,
           LATERAL (SELECT typbasetype WHERE typtype = 'd' UNION ALL SELECT typelem WHERE typcategory = 'A' AND typtype = 'b'
                    UNION ALL SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid AND attnum > 0 AND NOT attisdropped)
             AS within (inside))
  SELECT 'upgrade.identity', name FROM tables WHERE relreplident <> 'f' AND key IS NULL
  UNION
  SELECT 'upgrade.identity', format('%s (its column %I cannot be compared, so it needs a key)', name, attname)
    FROM parts JOIN pg_type y ON y.oid = type
   WHERE typtype = 'b' AND typcategory <> 'A' AND NOT EXISTS (
     SELECT FROM pg_opclass JOIN pg_am m ON m.oid = opcmethod
      WHERE opcdefault AND amname IN ('btree', 'hash') AND (opcintype = type OR opcintype IN (
        SELECT casttarget FROM pg_cast WHERE castsource = type AND castmethod = 'b' AND castcontext = 'i')))
  UNION
  SELECT 'upgrade.identity', format('%s (its identity has the generated column %I, so it needs a key without one, and the identity DEFAULT)',
                                    name, attname)
    FROM tables t JOIN pg_attribute ON attrelid = t.oid AND attgenerated <> '' AND NOT attisdropped
   WHERE attnum = ANY (key) OR relreplident = 'f' AND {1} >= 18)";

/// With kUsersTables in {}.
/// - A subscription's search path is empty. So is that of ANALYZE and REINDEX from 17 on.
/// - No publication has a partitioned table, so the copy would not truncate it along.
/// - 18 reads text for searches by the database's own provider.
inline constexpr const char* kDatabaseObstacles = R"(
  WITH tables AS ({}),
  called AS (
    SELECT DISTINCT p.oid, prosrc FROM pg_depend JOIN pg_proc p ON refclassid = 'pg_proc'::regclass AND refobjid = p.oid
      JOIN pg_language l ON l.oid = prolang
     WHERE lanname IN ('sql', 'plpgsql') AND p.oid >= 16384 AND coalesce(proconfig::text, '') !~ 'search_path='
       AND (classid = 'pg_class'::regclass AND objsubid = 0 OR $1::bool AND (
              classid = 'pg_constraint'::regclass
              OR classid = 'pg_class'::regclass AND (objid, objsubid) IN (SELECT attrelid, attnum FROM pg_attribute WHERE attgenerated <> '')
              OR classid = 'pg_attrdef'::regclass AND objid IN (
                SELECT d.oid FROM pg_attrdef d JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE attgenerated <> '')))),
  unqualified AS (
    SELECT DISTINCT format('%s uses %s without its schema', called.oid::regprocedure, word) AS what
      FROM called, regexp_matches(lower(prosrc), '(?<![.\w"])(\w+)\s*\(|::\s*(\w+)\M(?!\.)|\m(?:from|join)\s+(\w+)\M(?![.(])', 'g') AS found,
           coalesce(found[1], found[2], found[3]) AS word
     WHERE (SELECT bool_and(space <> 'pg_catalog'::regnamespace) FROM (
              SELECT pronamespace FROM pg_proc WHERE proname = word AND found[1] IS NOT NULL UNION ALL
              SELECT typnamespace FROM pg_type WHERE typname = word AND found[1] IS NULL) AS spaces (space)))
  SELECT 'upgrade.functions', what FROM unqualified WHERE $1
  UNION ALL
  SELECT 'note', what || ', so ANALYZE and REINDEX fail from 17 on; give it SET search_path' FROM unqualified WHERE NOT $1 AND $2::int >= 17
  UNION ALL
  SELECT 'upgrade.unlogged', name FROM tables WHERE $1 AND relpersistence = 'u'
  UNION ALL
  SELECT 'upgrade.large_objects', count(*) || ' of them' FROM pg_largeobject_metadata HAVING $1 AND count(*) > 0
  UNION ALL
  SELECT 'upgrade.copyable', format('the trigger %I on %s, which fires on replicas', tgname, name)
    FROM tables t JOIN pg_trigger ON tgrelid = t.oid WHERE $1 AND tgenabled IN ('A', 'R') AND NOT tgisinternal
  UNION ALL
  SELECT 'upgrade.copyable', format('the event trigger %I, which fires on replicas', evtname) FROM pg_event_trigger
   WHERE $1 AND evtenabled IN ('A', 'R') AND evtname !~ '^pgmahout_upgrade_' AND current_setting('server_version_num')::int < 170000
  UNION ALL
  SELECT DISTINCT 'note', format('TRUNCATE of %s would stop the copy for good, because a partitioned table refers to it', name)
    FROM tables t JOIN pg_constraint ON confrelid = t.oid JOIN pg_class c ON c.oid = conrelid WHERE $1 AND c.relkind = 'p'
  UNION ALL
  SELECT DISTINCT 'note', format('PostgreSQL 18 reads text by this database''s provider; afterwards run REINDEX INDEX CONCURRENTLY %s',
                                 indexrelid::regclass)
    FROM pg_index JOIN pg_opclass c ON c.oid = ANY (indclass::oid[]), pg_database d
   WHERE opcname ~ '^tsvector_ops$|_trgm_ops$' AND datname = current_database() AND to_jsonb(d) ->> 'datlocprovider' IN ('i', 'b')
     AND current_setting('server_version_num')::int < 180000 AND $2 >= 18)";

/// Templates are not replicated. With kUsersTables in {}.
inline constexpr const char* kTemplateObstacle = R"(
  SELECT 'upgrade.templates', format('it has the table %s', min(name)) FROM ({}) AS t
   WHERE NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = t.oid AND deptype = 'e')
  HAVING count(*) > 0)";

/// With the name of the database's slot in {}.
inline constexpr const char* kMirrorObstacles = R"(
  SELECT 'upgrade.follows', CASE WHEN slot_name IS NULL THEN 'it has no slot'
                                 WHEN wal_status = 'lost' THEN 'its slot has lost WAL'
                                 ELSE 'its subscription does not run' END
    FROM current_database() AS datname LEFT JOIN pg_replication_slots ON slot_name = {}
   WHERE active IS NOT TRUE OR wal_status = 'lost'
  UNION ALL
  SELECT 'upgrade.follows', 'it does not refuse DDL'
   WHERE (SELECT count(*) FROM pg_event_trigger WHERE evtname ~ '^pgmahout_upgrade_' AND evtenabled = 'A') <> 3)";

}  // namespace pgmahout::act::upgrade
