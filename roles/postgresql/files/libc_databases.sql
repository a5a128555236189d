-- Where template0 has the built-in collation, a database would ignore its locale, and could have only UTF8.
SELECT format('CREATE DATABASE %I OWNER %I TEMPLATE template0 LOCALE_PROVIDER libc', name, owner)
       || coalesce(' ENCODING ' || quote_literal(encoding), '') || coalesce(' LOCALE ' || quote_literal(locale), '')
  FROM json_to_recordset(:'databases') AS wanted (name text, owner text, locale text, encoding text)
 WHERE (locale IS NOT NULL OR encoding <> 'UTF8') AND name NOT IN (SELECT datname FROM pg_database)
   AND (SELECT to_jsonb(d) ->> 'datlocprovider' FROM pg_database d WHERE datname = 'template0') = 'b';
\if :runs
\gexec
\endif
