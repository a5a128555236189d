#include "node/act/clone/copy.hpp"

#include <filesystem>

#include "node/act/clone/from_backups.hpp"
#include "node/act/clone/link_share.hpp"
#include "node/act/clone/tablespaces.hpp"
#include "node/act/long_work.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/storage/own_places.hpp"

namespace pgmahout::act::clone {

namespace {

constexpr ports::Duration kUndoCopyTimeout{10000};

// A smaller copy is over before its speed matters.
constexpr std::uint64_t kLargeCopy = std::uint64_t{128} << 20U;

// Drops a slot that an interrupted run left on another primary.
void forget_elsewhere(const Context& context, const Request& request, const UndoList& earlier) {
  const model::Node* node = context.cluster.find(earlier.slot_node);
  if (node == nullptr || node->name == request.primary.name || earlier.slot.empty()) return;
  Context brief = context;
  brief.deadline = context.deadline.within(ports::Duration{3000});
  if (auto done = drop_slot(brief, superuser_at(context, *node), earlier.slot); !done)
    context.log.warn("the slot {} may be left on {}: {}", earlier.slot, node->name,
                     to_string(done.error()));
}

// Writes the undo list before creating the slot, so that after a kill the next run knows that it
// may drop the slot.
model::Result<void> claim_slot(const Context& context, const Request& request,
                               const Workplace& workplace, UndoList& undo_list) {
  if (context.self.slot_name.empty()) return workplace.write_undo_list(undo_list);
  const auto primary = superuser_at(context, request.primary);
  const auto before = find_slot(context, primary, context.self.slot_name);
  if (!before) return std::unexpected(before.error());
  if (!*before || !undo_list.slot.empty()) {
    undo_list.slot = context.self.slot_name;
    undo_list.slot_node = request.primary.name;
  }
  if (auto done = workplace.write_undo_list(undo_list); !done) return done;
  const auto made = ensure_slot(context, primary, context.self);
  if (!made) return std::unexpected(made.error());
  context.log.info("slot {} on {}: {}", context.self.slot_name, request.primary.name,
                   *made ? "made" : "reused");
  return {};
}

// The checkpoint comes first, because pg_basebackup tells of no progress during its own.
model::Result<std::uint64_t> fill(const Context& context, const BaseBackup& backup,
                                  const Request& request) {
  if (!request.from_backups)
    if (auto done = checkpoint(context, backup.primary); !done)
      return std::unexpected(done.error());
  const Context bounded = within(context, kLongestStandstill);
  WorkReport report(bounded, Work::copy,
                    "copying " + (request.from_backups ? "the last backup" : backup.primary.name));
  return (request.from_backups ? copy_from_backups : run_base_backup)(
      bounded, backup, [&](const Progress& progress) {
        report.tell(progress.bytes, progress.total);
        request.on_progress(progress);
      });
}

model::Result<std::uint64_t> fill_and_swap(const Context& context, const BaseBackup& backup,
                                           const Workplace& workplace, const Request& request) {
  auto copied = fill(context, backup, request);
  if (!copied) return copied;
  const StandbyState state{.primary_conninfo = primary_conninfo(context, backup.primary),
                           .primary_slot_name = context.self.slot_name};
  if (auto done = write_standby_files(backup.directory, state); !done)
    return std::unexpected(done.error());
  if (auto done = workplace.swap_in(); !done) return std::unexpected(done.error());
  return copied;
}

model::Result<void> drop_ours(const Context& context, const UndoList& undo_list) {
  const model::Node* node = context.cluster.find(undo_list.slot_node);
  if (node == nullptr || undo_list.slot.empty()) return {};
  // Its WAL sender may need a moment to notice that the copy is gone.
  model::Result<void> dropped;
  const auto try_drop = [&] {
    dropped = drop_slot(context, superuser_at(context, *node), undo_list.slot);
    return dropped.has_value();
  };
  (void)ports::wait_until(try_drop, context.deadline, ports::Duration{300});
  return dropped;
}

// If a step fails, the undo list stays for the next run.
model::Result<void> undo(const Context& context, const Workplace& workplace,
                         const UndoList& undo_list) {
  const auto cleaned = clean_up(context, workplace, undo_list);
  auto dropped = drop_ours(context, undo_list);
  if (!cleaned) return cleaned;
  if (!dropped) return dropped;
  return workplace.remove_undo_list();
}

model::Result<std::uint64_t> claim_and_copy(const Context& context, const Request& request,
                                            const Workplace& workplace, UndoList& undo_list) {
  const auto tablespaces = ask_tablespaces(context, superuser_at(context, request.primary));
  if (!tablespaces) return std::unexpected(tablespaces.error());
  auto map = find_room(*tablespaces, workplace.data());
  if (!map) return std::unexpected(map.error());
  const auto wal = free_wal_place(context);
  if (!wal) return std::unexpected(wal.error());
  for (const auto& [from, to] : *map) undo_list.tablespaces.push_back(to);
  const bool is_paced = request.spares_link && total_bytes(*tablespaces) >= kLargeCopy;
  const auto max_rate = is_paced ? rate_beside_commits(context, request.primary) : request.max_rate;
  if (auto done = claim_slot(context, request, workplace, undo_list); !done)
    return std::unexpected(done.error());
  const BaseBackup backup{.primary = request.primary,
                          .directory = workplace.copy(),
                          .max_rate = max_rate,
                          .tablespaces = std::move(*map),
                          .wal = *wal};
  return fill_and_swap(context, backup, workplace, request);
}

}  // namespace

model::Result<void> clean_up(const Context& context, const Workplace& workplace,
                             const UndoList& undo_list) {
  constexpr ports::Duration kCleanUpRetryTimeout{5000};
  model::Result<void> done;
  const auto try_clean = [&] {
    done = workplace.clean(undo_list);
    return done.has_value();
  };
  (void)ports::wait_until(try_clean, context.deadline.within(kCleanUpRetryTimeout),
                          ports::Duration{200});
  return done;
}

model::Result<std::uint64_t> copy_from(const Context& context, const Request& request,
                                       const Workplace& workplace, const UndoList& earlier) {
  forget_elsewhere(context, request, earlier);
  UndoList undo_list;
  if (earlier.slot_node == request.primary.name) undo_list.slot = earlier.slot;
  auto copied = claim_and_copy(context, request, workplace, undo_list);
  if (!copied) {
    if (const auto undone = undo(uninterrupted(context, kUndoCopyTimeout), workplace, undo_list);
        !undone)
      context.log.warn("could not clean up, the next run will: {}", to_string(undone.error()));
    return copied;
  }
  // The new data directory is in place. Remains of the old one only waste disk space.
  if (auto done = clean_up(context, workplace, {}); !done)
    context.log.warn("the replaced data directory was not fully removed: {}",
                     to_string(done.error()));
  if (auto done = workplace.remove_undo_list(); !done) return std::unexpected(done.error());
  return copied;
}

}  // namespace pgmahout::act::clone
