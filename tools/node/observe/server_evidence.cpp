#include "node/observe/server_evidence.hpp"

#include "node/observe/sql_values.hpp"

namespace pgmahout::observe {

namespace {

// Uses only columns that exist from version 13 on.
constexpr const char* kWhy = R"(
  SELECT (SELECT status FROM pg_stat_wal_receiver), (SELECT sender_host FROM pg_stat_wal_receiver),
         (SELECT coalesce(sum(confl_tablespace + confl_lock + confl_snapshot + confl_bufferpin
                              + confl_deadlock), 0)::bigint FROM pg_stat_database_conflicts))";

}  // namespace

model::ArchiverState read_archiver(const ports::Rows& rows) {
  if (rows.rows.empty()) return {};
  RowReader row(rows.rows.front());
  return {.mode = row.text(),
          .archived = row.number(),
          .failed = row.number(),
          .failing = row.flag(),
          .last_failed_wal = row.text()};
}

model::Result<model::ServerEvidence> ask_server_evidence(ports::Sql& sql,
                                                         const ports::SqlTarget& target,
                                                         const ports::Deadline& deadline) {
  const std::vector<ports::Query> queries{{.text = kWhy}, {.text = kArchiver}};
  const auto answers = sql.run(target, queries, deadline);
  if (!answers) return std::unexpected(answers.error());
  if (answers->front().rows.empty()) return model::ServerEvidence{};
  RowReader row(answers->front().rows.front());
  return model::ServerEvidence{.receiver = row.text(),
                               .sender_host = row.text(),
                               .conflicts = row.number(),
                               .archiver = read_archiver(answers->back())};
}

}  // namespace pgmahout::observe
