#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "node/act/upgrade/upgrade_record.hpp"

namespace pgmahout::act::upgrade {

using Session = std::unique_ptr<ports::SqlSession>;

/// A query for the tables of users, as `oid` and `name`. Those of drills and tests are left out.
inline constexpr const char* kUsersTables =
    "SELECT c.*, c.oid::regclass::text AS name FROM pg_class c"
    " JOIN pg_namespace n ON n.oid = relnamespace"
    " WHERE relkind = 'r' AND relpersistence <> 't' AND c.oid >= 16384"
    " AND nspname NOT IN ('information_schema', 'pgmahout_backup', 'pgmahout_drill')";

/// A session on the local server. Its commits wait for no standby, and its statements are not
/// logged: some have verifiers. It fires no event trigger of the users, whose rows only this
/// version would have.
[[nodiscard]] model::Result<Session> open_session(const Context& context,
                                                  const std::string& database = "postgres",
                                                  std::string_view more_options = "");

/// The first cell of each row.
[[nodiscard]] model::Result<std::vector<std::string>> ask_column(const Context& context,
                                                                 ports::SqlSession& session,
                                                                 const ports::Query& query);

/// The same in a session of its own, in the database postgres.
[[nodiscard]] model::Result<std::vector<std::string>> ask_column(const Context& context,
                                                                 const ports::Query& query);

/// Runs a statement whose answer does not matter.
[[nodiscard]] Done execute(const Context& context, ports::SqlSession& session,
                           const ports::Query& query);

/// Runs the statements that the query returns.
[[nodiscard]] Done run_found(const Context& context, ports::SqlSession& session,
                             const ports::Query& query);

/// Whether the context's server has left recovery.
[[nodiscard]] model::Result<bool> ask_if_primary(const Context& context);

/// The id that its next writing transaction gets.
[[nodiscard]] model::Result<std::int64_t> ask_next_transaction(const Context& context);

/// The databases that admit sessions, by name. Templates are not replicated: a session there would
/// block CREATE DATABASE.
[[nodiscard]] model::Result<std::vector<std::string>> databases_of(const Context& context,
                                                                   bool with_templates = false);

using InDatabase = std::function<Done(const std::string& database, ports::SqlSession& session)>;

/// Stops at the first error, which then names its database.
[[nodiscard]] Done in_each_database(const Context& context, const InDatabase& work,
                                    bool with_templates = false);

}  // namespace pgmahout::act::upgrade
