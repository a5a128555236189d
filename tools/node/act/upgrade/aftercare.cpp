#include "node/act/upgrade/aftercare.hpp"

#include <fmt/format.h>

#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr std::size_t kMostNotes = 10;

// A partitioned table brings its partitions along.
constexpr const char* kTablesToAnalyze = R"(
  SELECT oid::regclass::text FROM pg_class c
   WHERE relkind IN ('r', 'm', 'p') AND relpersistence <> 't' AND NOT relispartition
     AND (NOT $1::bool OR oid >= 16384 AND NOT EXISTS (SELECT FROM pg_statistic WHERE starelid = c.oid)))";

// One database's failure must not keep the others from their turn.
template <typename Work>
void in_each_database_anyway(const Context& context, Notes& notes, const Work& work) {
  const auto databases = databases_of(context, true);
  if (!databases) return notes.push_back(databases.error().what);
  for (const auto& database : *databases) {
    const auto session = open_session(context, database);
    if (const auto done = session ? work(database, **session) : model::without_value(session);
        !done)
      notes.push_back(fmt::format("in the database {}: {}", database, done.error().what));
  }
}

Notes first_few(Notes notes) {
  if (notes.size() <= kMostNotes) return notes;
  notes.at(kMostNotes) = fmt::format("and {} more of this kind", notes.size() - kMostNotes);
  notes.resize(kMostNotes + 1);
  return notes;
}

// Functions of indexes may count on the usual search path, which holds up to 16.
Notes analyze(const Context& context, bool roughly) {
  Notes notes;
  in_each_database_anyway(
      context, notes, [&](const std::string& database, ports::SqlSession& session) -> Done {
        const auto tables = ask_column(context, session, {kTablesToAnalyze, {roughly ? "t" : "f"}});
        if (!tables) return model::without_value(tables);
        const std::string settings = std::string("SET search_path = pg_catalog, public") +
                                     (roughly ? "; SET default_statistics_target = 1" : "");
        if (auto done = execute(context, session, {.text = settings}); !done) return done;
        for (const auto& table : *tables) {
          const auto done = execute(context, session, {.text = "ANALYZE (SKIP_LOCKED) " + table});
          if (!done && done.error().sqlstate.empty()) return done;
          if (done)
            context.deadline.note_progress();
          else
            notes.push_back(
                fmt::format("{}: ANALYZE {} fails: {}", database, table, done.error().what));
        }
        return {};
      });
  return notes;
}

}  // namespace

// Another database's index with the same oid is rebuilt too, which does no harm.
Notes rebuild_suspect_indexes(const Context& context) {
  const std::string file = context.cluster.postgresql.data_directory + kSuspectRelations;
  const auto oids = ports::read_file(file);
  Notes notes;
  if (!oids) return notes;
  in_each_database_anyway(
      context, notes, [&](const std::string& database, ports::SqlSession& session) {
        const auto indexes =
            ask_column(context, session,
                       {"SELECT oid::regclass::text FROM pg_class WHERE relkind = 'i'"
                        " AND oid::text = ANY (string_to_array($1, ' '))",
                        {*oids}});
        for (const auto& index : indexes.value_or(std::vector<std::string>{})) {
          context.deadline.note_progress("rebuilding the index " + index);
          if (const auto done =
                  execute(context, session,
                          {.text = "SET search_path = pg_catalog, public; REINDEX INDEX " + index});
              !done)
            notes.push_back(fmt::format("{}: REINDEX INDEX {} fails, and is left to you: {}",
                                        database, index, done.error().what));
        }
        return model::without_value(indexes);
      });
  std::ignore = ports::remove_tree(file);
  return first_few(notes);
}

Notes gather_statistics(const Context& context) {
  std::ignore = analyze(context, true);
  return first_few(analyze(context, false));
}

// TimescaleDB updates only as the first statement of a session. An update that waits for a lock
// would make clients wait behind it.
Notes update_extensions(const Context& context) {
  Notes notes;
  in_each_database_anyway(
      context, notes, [&](const std::string& database, ports::SqlSession& session) {
        const auto updates = ask_column(context, session,
                                        {.text = "SELECT format('ALTER EXTENSION %I UPDATE', name)"
                                                 " FROM pg_available_extensions"
                                                 " WHERE installed_version <> default_version"});
        for (const auto& update : updates.value_or(std::vector<std::string>{})) {
          const auto fresh = open_session(
              context, database, " -c session_replication_role=origin -c lock_timeout=10s");
          if (const auto done =
                  fresh ? execute(context, **fresh, {.text = update}) : model::without_value(fresh);
              !done)
            notes.push_back(fmt::format("{}: {} fails, and is left to you: {}", database, update,
                                        done.error().what));
        }
        return model::without_value(updates);
      });
  return first_few(notes);
}

}  // namespace pgmahout::act::upgrade
