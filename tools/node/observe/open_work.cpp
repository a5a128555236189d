#include "node/observe/open_work.hpp"

#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// VACUUM and a procedure have many short transactions. A backup's session is idle while it copies.
constexpr const char* kOpenWork = R"(
  SELECT CASE WHEN row_number() OVER oldest > 5 THEN format('%s more', count(*) OVER () - 5)
              ELSE format('process %s of %s%s%s, %s for %s s%s', pid, usename, ' in ' || a.datname,
                          ' (' || nullif(application_name, '') || ')',
                          coalesce(command, CASE state WHEN 'active' THEN upper(substring(query FROM '^\s*([a-zA-Z_]+)')) END, state),
                          round(extract(epoch FROM now() - began)),
                          CASE WHEN command LIKE '%CONCURRENTLY' THEN ', whose index would stay invalid' END) END
    FROM pg_stat_activity a LEFT JOIN pg_stat_progress_create_index USING (pid),
         least(xact_start, query_start) AS began
   WHERE application_name <> 'pgmahout'
     AND (backend_type = 'client backend' AND (state <> 'idle' AND began < now() - interval '5 s' OR command IS NOT NULL
                                               OR application_name LIKE 'pgBackRest [backup%')
          OR pid IN (SELECT pid FROM pg_stat_progress_basebackup))
  WINDOW oldest AS (ORDER BY command IS NULL, began) ORDER BY command IS NULL, began LIMIT 6)";

}  // namespace

model::Result<std::vector<std::string>> ask_open_work(ports::Sql& sql,
                                                      const ports::SqlTarget& server,
                                                      const ports::Deadline& deadline) {
  return ports::query(sql, server, {.text = kOpenWork}, deadline).transform(first_column);
}

}  // namespace pgmahout::observe
