#include "node/act/upgrade/each_database.hpp"

#include "model/parse.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act::upgrade {

model::Result<Session> open_session(const Context& context, const std::string& database,
                                    std::string_view more_options) {
  auto target = local_superuser(context);
  target.database = database;
  target.spare_user.clear();
  target.options +=
      " -c synchronous_commit=local -c log_statement=none -c log_min_duration_statement=-1"
      " -c log_min_error_statement=panic -c track_activities=off -c pg_stat_statements.track=none"
      " -c session_replication_role=replica";
  target.options += more_options;
  return context.sql.connect(target, context.deadline);
}

model::Result<std::vector<std::string>> ask_column(const Context& context,
                                                   ports::SqlSession& session,
                                                   const ports::Query& query) {
  auto rows = session.run(query, context.deadline);
  if (rows) return observe::first_column(*rows);
  rows.error().command.clear();
  return std::unexpected(rows.error());
}

model::Result<std::vector<std::string>> ask_column(const Context& context,
                                                   const ports::Query& query) {
  const auto session = open_session(context);
  if (!session) return std::unexpected(session.error());
  return ask_column(context, **session, query);
}

Done execute(const Context& context, ports::SqlSession& session, const ports::Query& query) {
  return model::without_value(ask_column(context, session, query));
}

Done run_found(const Context& context, ports::SqlSession& session, const ports::Query& query) {
  const auto statements = ask_column(context, session, query);
  if (!statements) return std::unexpected(statements.error());
  for (const auto& statement : *statements)
    if (auto done = execute(context, session, {.text = statement}); !done) return done;
  return {};
}

model::Result<bool> ask_if_primary(const Context& context) {
  const auto standby = ask_column(context, {.text = "SELECT pg_is_in_recovery()"});
  if (!standby) return std::unexpected(standby.error());
  return standby->at(0) == "f";
}

model::Result<std::int64_t> ask_next_transaction(const Context& context) {
  const auto next =
      ask_column(context, {.text = "SELECT txid_snapshot_xmax(txid_current_snapshot())"});
  if (!next) return std::unexpected(next.error());
  return model::parse_number<std::int64_t>(next->at(0)).value_or(0);
}

model::Result<std::vector<std::string>> databases_of(const Context& context, bool with_templates) {
  return ask_column(context, {.text = with_templates ? observe::kOpenDatabasesAndTemplates
                                                     : observe::kOpenDatabases});
}

Done in_each_database(const Context& context, const InDatabase& work, bool with_templates) {
  const auto databases = databases_of(context, with_templates);
  if (!databases) return std::unexpected(databases.error());
  for (const auto& database : *databases) {
    const auto session = open_session(context, database);
    auto done = session ? work(database, **session) : model::without_value(session);
    if (done) continue;
    done.error().what = "in the database " + database + ": " + done.error().what;
    return done;
  }
  return {};
}

}  // namespace pgmahout::act::upgrade
