#include "node/act/replication/checkpoint.hpp"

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

model::Result<void> await_checkpoint(const Context& context, const model::Node& primary) {
  const auto target = superuser_at(context, primary);
  Context patient = context;
  patient.deadline = context.deadline.within(kCheckpointTimeout);
  auto known = checkpoint_is_done(patient, target);
  if (known && !*known) {
    const auto done = ports::query(patient.sql, target, {"CHECKPOINT", {}}, patient.deadline);
    if (!done) return std::unexpected(done.error());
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
