#include "node/act/sorting/reindex.hpp"

#include <fmt/format.h>

#include <map>

#include "node/act/troubles.hpp"
#include "node/observe/collations.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

// Only its own text says which collation an expression or a predicate uses.
// A hash index does not depend on the order, unless unequal bytes can be equal text.
// An index of jsonb, rows or ranges names no collation, but compares the text in them.
constexpr const char* kDependentIndexes = R"(
  SELECT indexrelid::regclass, pg_relation_size(indexrelid),
         amname = 'btree' AND indexprs IS NULL AND indpred IS NULL AND NOT is_loose, indisexclusion
    FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_am am ON am.oid = relam,
         LATERAL (SELECT EXISTS (SELECT FROM pg_collation WHERE oid = ANY (indcollation) AND NOT collisdeterministic)) AS l (is_loose)
   WHERE relkind = 'i' AND relpersistence <> 't' AND indisvalid AND indexrelid >= 16384
     AND (indcollation::oid[] && $1::oid[] AND (amname <> 'hash' OR is_loose)
          OR amname = 'btree' AND indclass::oid[] && ARRAY(
               SELECT oid FROM pg_opclass WHERE opcname IN ('jsonb_ops', 'record_ops', 'range_ops', 'multirange_ops'))
          OR concat(indexprs, indpred) ~ (':inputcollid (' || array_to_string($1::oid[], '|') || ')\M'))
   ORDER BY indisunique DESC, 2)";

// A rebuild that was interrupted leaves its copy, which slows every write.
constexpr const char* kDropUnfinishedCopies = R"(
  SELECT 'DROP INDEX CONCURRENTLY ' || indexrelid::regclass FROM pg_index JOIN pg_class c ON c.oid = indexrelid
   WHERE NOT indisvalid AND relname ~ '_cc(new|old)[0-9]*$'
     AND indrelid = (SELECT indrelid FROM pg_index WHERE indexrelid = $1::regclass)
     AND NOT EXISTS (SELECT FROM pg_stat_progress_create_index WHERE relid = indrelid))";

constexpr const char* kAmcheckSchema =
    "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'amcheck'";
constexpr const char* kIndexCorrupted = "XX002";

/// The work in one database.
struct DatabaseReindex {
  const Context& context;
  const std::string& database;
  ports::SqlSession& session;
  const OnStep& on_step;

  [[nodiscard]] model::Result<ports::Rows> run(const ports::Query& query) const {
    return session.run(query, context.deadline);
  }

  // The rollback takes the extension away again.
  [[nodiscard]] model::Result<bool> is_in_order(const std::string& index) const {
    auto done = run({.text = "BEGIN"});
    if (done) done = run({.text = "CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog"});
    if (done) done = run({.text = kAmcheckSchema});
    if (done)
      done = run({"SELECT " + done->rows.at(0).at(0).value_or("") + ".bt_index_check($1::regclass)",
                  {index}});
    if (const auto ended = run({.text = "ROLLBACK"}); !ended) return std::unexpected(ended.error());
    if (!done && done.error().sqlstate != kIndexCorrupted) return std::unexpected(done.error());
    return done.has_value();
  }

  [[nodiscard]] model::Result<void> drop_copies_beside(const std::string& index) const {
    const auto drops = run({kDropUnfinishedCopies, {index}});
    if (!drops) return std::unexpected(drops.error());
    for (const auto& drop : observe::first_column(*drops))
      if (const auto done = run({.text = drop}); !done) return std::unexpected(done.error());
    return {};
  }

  // PostgreSQL cannot rebuild the index of an exclusion constraint beside the writes to its table.
  [[nodiscard]] model::Result<void> rebuild(const std::string& index, bool is_exclusion) const {
    on_step(fmt::format("rebuilding {} in {}", index, database));
    if (auto dropped = drop_copies_beside(index); !dropped) return dropped;
    auto done = model::without_value(run(
        {.text = fmt::format("REINDEX INDEX {}{}", is_exclusion ? "" : "CONCURRENTLY ", index)}));
    if (done) return done;
    std::ignore = drop_copies_beside(index);
    done.error().hint =
        "remove the cause, such as duplicate rows that the wrong order has let in; then run it "
        "again";
    return done;
  }

  [[nodiscard]] model::Result<void> repair(const ports::Rows& indexes, ReindexWork& work) const {
    if (!indexes.rows.empty())
      on_step(fmt::format("checking {} indexes in {}", indexes.rows.size(), database));
    for (const auto& cells : indexes.rows) {
      const std::string index = cells.at(0).value_or("");
      const auto is_right = cells.at(2) == "t" ? is_in_order(index) : false;
      if (!is_right) return std::unexpected(is_right.error());
      context.deadline.note_progress();
      if (*is_right) continue;
      if (auto done = rebuild(index, cells.at(3) == "t"); !done) return done;
      work.rebuilt.push_back(database + "/" + index);
    }
    return {};
  }

  // ALTER ... REFRESH VERSION refuses where none was recorded.
  [[nodiscard]] model::Result<void> record_versions(const observe::Collations& changed) const {
    for (const auto& collation : changed) {
      const std::string name = collation.object.substr(collation.object.find(' ') + 1);
      const auto done =
          collation.object.starts_with("DATABASE")
              ? run({"UPDATE pg_database SET datcollversion = $1 WHERE datname = "
                     "current_database()",
                     {collation.actual}})
              : run({"UPDATE pg_collation SET collversion = $1 WHERE oid = $2::regcollation",
                     {collation.actual, name}});
      if (!done) return std::unexpected(done.error());
    }
    return {};
  }
};

// Without `on_step` it only counts. The users' event triggers do not fire.
model::Result<void> reindex_database(const Context& context, const observe::Collations& changed,
                                     const OnStep* on_step, ReindexWork& work) {
  auto target = local_superuser(context);
  target.database = changed.front().database;
  target.spare_user.clear();
  target.options += " -c session_replication_role=replica";
  const auto session = context.sql.connect(target, context.deadline);
  if (!session) return std::unexpected(session.error());
  std::string oids;
  for (const auto& collation : changed) oids += (oids.empty() ? "" : ",") + collation.oid;
  const auto indexes = (*session)->run({kDependentIndexes, {"{" + oids + "}"}}, context.deadline);
  if (!indexes) return std::unexpected(indexes.error());
  for (const auto& cells : indexes->rows) {
    ++work.indexes;
    work.bytes += std::stoll(cells.at(1).value_or("0"));
  }
  if (on_step == nullptr) return {};
  const DatabaseReindex here{context, target.database, **session, *on_step};
  const auto done = here.repair(*indexes, work);
  return done ? here.record_versions(changed) : done;
}

}  // namespace

model::Result<ReindexWork> reindex(const Context& context, bool dry_run, const OnStep& on_step) {
  const auto collations =
      observe::ask_collations(context.sql, local_superuser(context), context.deadline);
  if (!collations) return std::unexpected(collations.error());
  ReindexWork work;
  std::map<std::string, observe::Collations> by_database;
  for (const auto& collation : *collations) {
    if (!collation.has_changed()) continue;
    by_database[collation.database].push_back(collation);
    if (!std::ranges::contains(work.changed, collation.title()))
      work.changed.push_back(collation.title());
  }
  for (const auto& [database, changed] : by_database) {
    auto done = reindex_database(context, changed, dry_run ? nullptr : &on_step, work);
    if (done) continue;
    done.error().what = "in the database " + database + ": " + done.error().what;
    return std::unexpected(done.error());
  }
  if (!dry_run) end_trouble(context, model::kIndexesTrouble);
  return work;
}

}  // namespace pgmahout::act
