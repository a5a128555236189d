#include "node/act/replication/checkpoint.hpp"

#include <array>

#include "node/act/ask_nodes.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kCheckpointTimeout{600000};

model::Result<bool> checkpoint_is_done(const Context& context, const ports::SqlTarget& primary) {
  const auto rows = ports::query(
      context.sql, primary,
      {"SELECT timeline_id ="
       "       ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int"
       "  FROM pg_control_checkpoint()",
       {}},
      context.deadline);
  if (!rows) return std::unexpected(rows.error());
  return !rows->rows.empty() && rows->rows.front().front() == "t";
}

}  // namespace

// A session's statement_timeout is the time that was left at its login.
model::Result<void> checkpoint(const Context& context, const model::Node& node) {
  const Context bounded = within(context, kCheckpointTimeout);
  const auto target =
      node.id == context.self.id ? local_superuser(context) : superuser_at(context, node);
  const std::array<ports::Query, 2> queries{
      {{"SET statement_timeout = 0", {}}, {"CHECKPOINT", {}}}};
  return model::without_value(context.sql.run(
      target, queries, watching(bounded, node, observe::ServerWork::checkpoint).deadline));
}

model::Result<void> await_checkpoint(const Context& context, const model::Node& primary) {
  const auto target = superuser_at(context, primary);
  Context patient = context;
  patient.deadline = context.deadline.within(kCheckpointTimeout);
  auto known = checkpoint_is_done(patient, target);
  if (known && !*known) {
    if (auto done = checkpoint(patient, primary); !done) return done;
    known = checkpoint_is_done(patient, target);
  }
  if (!known) return std::unexpected(known.error());
  if (*known) return {};
  return std::unexpected(
      model::Error{.what = "the primary's control file does not have its new timeline yet",
                   .node = primary.name,
                   .hint = "run it again when a checkpoint is done there"});
}

}  // namespace pgmahout::act
