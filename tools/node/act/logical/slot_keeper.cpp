#include "node/act/logical/slot_keeper.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "model/logical_slots.hpp"
#include "node/act/journal.hpp"
#include "node/act/logical/decoding_snapshots.hpp"
#include "node/act/logical/slot_record.hpp"
#include "node/decide/awaited_standbys.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

using model::SlotCopier;

constexpr ports::Duration kSlotRoundTimeout{2000};

constexpr const char* kOwnUpstream = R"(
  SELECT pg_is_in_recovery(),
         (SELECT sender_host FROM pg_stat_wal_receiver WHERE status = 'streaming'))";

// One row at least, for the names that are in force.
constexpr const char* kStreamingSlots = R"(
  SELECT current_setting('synchronous_standby_names') <> '', slot_name, sync_state <> 'async'
    FROM (SELECT) AS always
    LEFT JOIN (pg_replication_slots JOIN pg_stat_replication ON pid = active_pid)
      ON slot_type = 'physical' AND state = 'streaming'
   ORDER BY slot_name)";

const char* awaited_record(const Context& context) {
  return model::awaited_standbys_record(model::slot_copier(context.cluster));
}

model::Result<void> drop_from_standby(const Context& context,
                                      const std::vector<std::string>& slots) {
  for (const auto& slot : slots) {
    const auto done = ask_own_server(
        context, {"SELECT pg_drop_replication_slot($1) WHERE pg_is_in_recovery()", {slot}});
    if (!done) return std::unexpected(done.error());
    Journal(context, "guard").note({{"dropped_slot", slot}});
  }
  return {};
}

// Slot names need no quotes. A file is the node's own: no rewind or clone brings the primary's.
model::Result<void> await_standbys(const Context& context, const std::vector<std::string>& slots) {
  const std::string line = fmt::format("{} = '{}'\n",
                                       model::slot_copier(context.cluster) == SlotCopier::postgresql
                                           ? "synchronized_standby_slots"
                                           : "pg_failover_slots.standby_slot_names",
                                       fmt::join(slots, ","));
  if (const auto there = context.store.read(awaited_record(context)); there && *there == line)
    return {};
  if (auto done = context.store.write(awaited_record(context), line); !done) return done;
  const auto reloaded = ask_own_server(context, {.text = "SELECT pg_reload_conf()"});
  if (reloaded) return {};
  // The next round then writes it again.
  if (auto done = context.store.write(awaited_record(context), line + "\n"); !done) return done;
  return std::unexpected(reloaded.error());
}

std::vector<std::string> slots_of_peers(const Context& context) {
  std::vector<std::string> slots;
  for (const auto* node : peers(context))
    if (context.cluster.confirms(*node)) slots.push_back(node->slot_name);
  return slots;
}

model::Result<void> await_streaming_standbys(const Context& context) {
  const auto rows = ask_own_server(context, {.text = kStreamingSlots});
  if (!rows) return std::unexpected(rows.error());
  const auto all = slots_of_peers(context);
  bool is_synchronous = false;
  std::vector<decide::StreamingStandby> streaming;
  for (const auto& cells : rows->rows) {
    observe::RowReader row(cells);
    is_synchronous = row.flag();
    const decide::StreamingStandby standby{.slot = row.text(), .confirms = row.flag()};
    if (std::ranges::contains(all, standby.slot)) streaming.push_back(standby);
  }
  const auto& replication = context.cluster.replication;
  const auto awaited = decide::awaited_standbys(
      streaming, is_synchronous || replication.is_strict() ? replication.confirmations : 0);
  if (awaited) return await_standbys(context, *awaited);
  const auto there = context.store.read(awaited_record(context));
  return there && *there ? model::Result<void>{} : await_standbys(context, all);
}

}  // namespace

// A server that does not answer has findings of its own.
void SlotKeeper::poll() {
  forget_old_slot_losses(context_);
  if (!context_.server.postmaster()) return;
  const Context context = within(with_sql_port(context_, sessions_), kSlotRoundTimeout);
  const auto rows = ask_own_server(context, {.text = kOwnUpstream});
  if (!rows) return;
  observe::RowReader row(rows->rows.at(0));
  const bool in_recovery = row.flag();
  const auto* primary = context.cluster.find(observe::name_at(context.cluster, row.text()));
  const auto done = in_recovery ? as_standby(context, primary) : as_primary(context);
  const std::string failure = done ? "" : done.error().what;
  if (std::exchange(reported_, failure) != failure && !done)
    context.log.warn("logical slots: {}", failure);
}

model::Result<void> SlotKeeper::as_primary(const Context& context) {
  if (model::slot_copier(context.cluster) != SlotCopier::none)
    if (auto done = await_streaming_standbys(context); !done) return done;
  const auto own = ask_logical_slots(context, local_superuser(context));
  if (!own) return std::unexpected(own.error());
  if (auto done = report_lost_slots(context, *own); !done) return done;
  return remember_slots(context, *own, *own);
}

// A standby names all others, so that it holds subscribers back from the moment of its promotion.
model::Result<void> SlotKeeper::as_standby(const Context& context, const model::Node* primary) {
  const auto copier = model::slot_copier(context.cluster);
  if (copier != SlotCopier::none)
    if (auto done = await_standbys(context, slots_of_peers(context)); !done) return done;
  if (primary == nullptr) return {};
  const auto theirs = ask_logical_slots(context, superuser_at(context, *primary));
  if (!theirs) return std::unexpected(theirs.error());
  if (copier == SlotCopier::extension && !theirs->slots.empty())
    if (auto done = copy_decoding_snapshots(context, *primary); !done) return done;
  const auto own = ask_logical_slots(context, local_superuser(context));
  if (!own) return std::unexpected(own.error());
  if (auto done = drop_from_standby(context, obsolete_slots(context, *theirs, *own)); !done)
    return done;
  if (auto done = remember_slots(context, *theirs, *own); !done || copier == SlotCopier::none)
    return done;
  const auto now = context.deadline.clock().now();
  if (!awaits_a_copy(*theirs, *own, copier)) nudges_.reset();
  if (!awaits_a_copy(*theirs, *own, copier) || !nudges_.is_due(now)) return {};
  // A new copy is usable once the slot has passed it. A slot moves only at a record of the running
  // transactions, and an idle primary writes none.
  nudges_.failed(now);
  return model::without_value(
      ports::query(context.sql, superuser_at(context, *primary),
                   {.text = copier == SlotCopier::postgresql ? "SELECT pg_log_standby_snapshot()"
                                                             : "SELECT txid_current()"},
                   context.deadline));
}

}  // namespace pgmahout::act
