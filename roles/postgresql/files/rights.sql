-- Grants what the groups of the current database lack. The objects of extensions are left alone.
-- Later tables get their rights from the default privileges of whoever makes them: the database's owner, its members,
-- and the owners of its tables. Superusers are left out, because they create the extensions.
WITH kinds AS (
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
makers AS (
  SELECT r.oid, rolname FROM pg_roles r, pg_database
   WHERE datname = current_database()
     AND NOT rolsuper AND (pg_has_role(r.oid, datdba, 'member') OR r.oid IN (SELECT relowner FROM relations))),
wanted (sentence, grouped, rolname, acl, rights) AS (
  SELECT format('GRANT %%s ON DATABASE %s TO %%I', replace(quote_ident(datname), '%', '%%')), grouped, rolname, datacl, '{CONNECT}'::text[]
    FROM kinds, pg_database WHERE datname = current_database()
  UNION ALL
  SELECT format('GRANT %%s ON SCHEMA %s TO %%I', replace(quote_ident(nspname), '%', '%%')), grouped, rolname, nspacl, '{USAGE}'
    FROM kinds, schemas
  UNION ALL
  SELECT format('GRANT %%s ON %s %s TO %%I', CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END,
                replace(oid::regclass::text, '%', '%%')),
         grouped, rolname, relacl, CASE relkind WHEN 'S' THEN on_sequences ELSE on_tables END
    FROM kinds, relations
  UNION ALL
  SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %s GRANT %%s ON %s TO %%I', replace(quote_ident(m.rolname), '%', '%%'), objects),
         grouped, k.rolname,
         (SELECT defaclacl FROM pg_default_acl WHERE defaclrole = m.oid AND defaclnamespace = 0 AND defaclobjtype::text = letter),
         rights
    FROM kinds k, makers m,
         LATERAL (VALUES ('SCHEMAS', 'n', '{USAGE}'), ('TABLES', 'r', on_tables), ('SEQUENCES', 'S', on_sequences))
           AS later (objects, letter, rights))
SELECT format(sentence, array_to_string(rights, ', '), rolname) FROM wanted
 WHERE NOT rights <@ ARRAY(SELECT privilege_type FROM aclexplode(acl) WHERE grantee = grouped)
 ORDER BY 1;
\if :runs
\gexec
\endif
