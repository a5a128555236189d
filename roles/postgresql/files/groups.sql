-- Each database has a group for its readers and one for its writers. The inventory's lists are their only members.
-- rights.sql names the groups in the same way.
WITH kinds AS (
  SELECT CASE WHEN octet_length(name) <= 46 THEN format('pgmahout_%s_%s', kind, name)
              ELSE format('pgmahout_%s_%s', kind, md5(name)) END AS grouped, coalesce(members, '{}') AS members
    FROM json_to_recordset(:'databases') AS wanted (name text, readers text[], writers text[]),
         LATERAL (VALUES ('readers', readers), ('writers', writers)) AS each (kind, members)),
present AS (
  SELECT pg_get_userbyid(roleid)::text AS grouped, pg_get_userbyid(member)::text AS member FROM pg_auth_members)
SELECT statement FROM (
  SELECT 1, format('CREATE ROLE %I', grouped) FROM kinds
   WHERE members <> '{}' AND grouped NOT IN (SELECT rolname FROM pg_roles)
  UNION
  SELECT 2, format('GRANT %I TO %I', grouped, member) FROM kinds, unnest(members) AS member
   WHERE (grouped, member) NOT IN (SELECT * FROM present)
  UNION
  SELECT 3, format('REVOKE %I FROM %I', grouped, member) FROM kinds JOIN present USING (grouped)
   WHERE member <> ALL (members)) AS statements (turn, statement)
 ORDER BY turn, statement;
\if :runs
\gexec
\endif
