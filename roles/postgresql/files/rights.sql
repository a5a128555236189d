-- Grants what the groups of the current database lack. The objects of extensions are left alone.
-- Later tables get their rights from the default privileges of whoever makes them: the database's owner, its members,
-- and the owners of its tables. Superusers are left out, because they create the extensions.
-- It revokes what leads around row security or into a catalog. Such a database has no default privileges for tables,
-- because a new partition would get them. pgmahout-heal runs the statements that are urgent.
WITH RECURSIVE kinds AS (
  SELECT r.oid AS grouped, rolname, on_tables, on_sequences
    FROM (VALUES ('readers', '{SELECT}'::text[], '{SELECT}'::text[]),
                 ('writers', '{SELECT,INSERT,UPDATE,DELETE}', '{SELECT,USAGE}')) AS each (kind, on_tables, on_sequences),
         current_database() AS name, pg_roles r
   WHERE rolname = CASE WHEN octet_length(name) <= 46 THEN format('pgmahout_%s_%s', kind, name)
                        ELSE format('pgmahout_%s_%s', kind, md5(name)) END),
of_extensions AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
schemas AS (
  SELECT * FROM pg_namespace
   WHERE nspname !~ '^(pg_|information_schema$|pgmahout_)'
     AND (tableoid, oid) NOT IN (SELECT * FROM of_extensions)),
relations AS (
  SELECT * FROM pg_class
   WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relnamespace IN (SELECT oid FROM schemas)
     AND (tableoid, oid) NOT IN (SELECT * FROM of_extensions)),
lineage (child, parent) AS (
  SELECT inhrelid, inhparent FROM pg_inherits
  UNION SELECT child, inhparent FROM lineage JOIN pg_inherits ON inhrelid = parent),
secured AS (SELECT oid FROM relations WHERE relrowsecurity),
-- Only the policies of the table that a statement names count.
bypasses AS (
  SELECT child AS oid FROM lineage WHERE parent IN (SELECT oid FROM secured)
  UNION SELECT parent FROM lineage WHERE child IN (SELECT oid FROM secured) AND parent NOT IN (SELECT oid FROM secured)),
-- A view or a rule acts with its owner's rights. pg_depend does not list the catalogs.
uses AS (
  SELECT DISTINCT ev_class AS actor, found[1]::oid AS used
    FROM pg_rewrite JOIN relations ON relations.oid = ev_class,
         regexp_matches(ev_action::text || ev_qual::text, ':relid ([0-9]+)', 'g') AS found
   WHERE found[1]::oid NOT IN (0, ev_class)
     AND NOT (ev_type = '1' AND coalesce(reloptions::text ~* 'security_invoker=(t|on|y|1)', false))),
withheld (oid) AS (
  SELECT oid FROM bypasses
  UNION SELECT actor FROM uses WHERE used IN (SELECT oid FROM secured) OR used NOT IN (SELECT oid FROM relations)
  UNION SELECT actor FROM uses JOIN withheld ON used = withheld.oid),
makers AS (
  SELECT r.oid, rolname FROM pg_roles r, pg_database
   WHERE datname = current_database()
     AND NOT rolsuper AND (pg_has_role(r.oid, datdba, 'member') OR r.oid IN (SELECT relowner FROM relations))),
wanted (sentence, grouped, rolname, acl, rights, is_withheld, is_new) AS (
  SELECT format('%%s ON DATABASE %s', replace(quote_ident(datname), '%', '%%')), grouped, rolname, datacl, '{CONNECT}'::text[], false, false
    FROM kinds, pg_database WHERE datname = current_database()
  UNION ALL
  SELECT format('%%s ON SCHEMA %s', replace(quote_ident(nspname), '%', '%%')), grouped, rolname, nspacl, '{USAGE}', false, false
    FROM kinds, schemas
  UNION ALL
  SELECT format('%%s ON %s %s', CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, replace(oid::regclass::text, '%', '%%')),
         grouped, rolname, relacl, CASE relkind WHEN 'S' THEN on_sequences ELSE on_tables END,
         oid IN (SELECT oid FROM withheld), relacl IS NULL AND relowner IN (SELECT oid FROM makers)
    FROM kinds, relations
  UNION ALL
  SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s %%s ON %s', replace(quote_ident(m.rolname), '%', '%%'), objects),
         grouped, k.rolname,
         (SELECT defaclacl FROM pg_default_acl WHERE defaclrole = m.oid AND defaclnamespace = 0 AND defaclobjtype::text = letter),
         rights, objects = 'TABLES' AND EXISTS (SELECT FROM secured), false
    FROM kinds k, makers m,
         LATERAL (VALUES ('SCHEMAS', 'n', '{USAGE}'), ('TABLES', 'r', on_tables), ('SEQUENCES', 'S', on_sequences))
           AS later (objects, letter, rights))
SELECT CASE WHEN is_withheld THEN format(sentence, 'REVOKE ALL') || format(' FROM %I', rolname)
            ELSE format(sentence, 'GRANT ' || array_to_string(rights, ', ')) || format(' TO %I', rolname) END AS statement,
       is_withheld OR is_new AS is_urgent
  FROM wanted, LATERAL (SELECT ARRAY(SELECT privilege_type FROM aclexplode(acl) WHERE grantee = grouped)) AS present (held)
 WHERE CASE WHEN is_withheld THEN held <> '{}' ELSE NOT rights <@ held END
