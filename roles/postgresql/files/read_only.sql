-- libpq passes over a host whose sessions are read-only, but not over one that refuses the login.
SELECT format(CASE WHEN :'held'::boolean THEN 'ALTER ROLE %I SET default_transaction_read_only = on'
                   ELSE 'ALTER ROLE %I RESET default_transaction_read_only' END, rolname)
  FROM json_to_recordset(:'users') AS wanted (name text) JOIN pg_roles ON rolname = name
\gexec
