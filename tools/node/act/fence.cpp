#include "node/act/fence.hpp"

#include "model/json.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/outside_senders.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/observe/server.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kWriterQueryTimeout{3000};

bool is_kept_down(const std::optional<std::string>& record) {
  return record && model::parse_fence(*record).keeps_down();
}

bool is_held(const std::optional<std::string>& record) {
  return record && model::parse_fence(*record).held;
}

// Returns whether the node was already fenced, other than for being cut off. Of two concurrent
// callers only one may get false: the end of its WAL proves a lossless failover once, not twice. A
// node that fences itself for being cut off never overwrites a fence that keeps it down, or it
// could start again beside its successor.
model::Result<bool> write_record(const Context& context, Fence fence) {
  const auto standing = context.store.read(model::kFenceRecord);
  if (fence.isolated && standing && is_kept_down(*standing)) return true;
  fence.held = fence.held || (standing && is_held(*standing));
  if (standing && *standing && model::parse_fence(**standing).needs_copy) {
    fence.needs_copy = true;
    fence.reason = model::parse_fence(**standing).reason;
  }
  fence.is_stuck =
      fence.is_stuck || (standing && *standing && model::parse_fence(**standing).is_stuck);
  fence.since = ports::timestamp(context.deadline.clock());
  const auto before = context.store.exchange(model::kFenceRecord, to_text(fence));
  if (!before) return std::unexpected(before.error());
  if (fence.isolated && is_kept_down(*before))
    if (auto done = context.store.exchange(model::kFenceRecord, **before); !done)
      return std::unexpected(done.error());
  return *before && !model::parse_fence(**before).isolated;
}

// The current record, if it belongs to that operation (empty: any).
model::Result<std::optional<std::string>> fence_of(const Context& context,
                                                   const std::string& operation) {
  auto record = context.store.read(model::kFenceRecord);
  if (!record || !*record || operation.empty()) return record;
  if (model::parse_fence(**record).operation != operation) return std::nullopt;
  return record;
}

// Half of the time is for standing still. Until its last checkpoint is written the server may wait
// for a slow disk, and a crash would cost a recovery and a rewind.
Context while_shutting_down(const Context& context) {
  const auto half = context.deadline.remaining() / 2;
  const auto for_disk = settings::timers_of(context.cluster.failover_profile).disk_timeout;
  Context bounded = within(context, half);
  bounded.deadline = bounded.deadline.watching([&context, until = context.deadline.clock().now() +
                                                                  for_disk - half] {
    if (context.deadline.clock().now() >= until) return false;
    const auto control = context.server.control_data(context.deadline.within(kWriterQueryTimeout));
    return control && !control->shut_down && !control->was_standby;
  });
  return bounded;
}

// Begins the shutdown directly: sudo, systemctl and the unit's commands take as long as the
// shutdown itself.
model::Result<void> stop(const Context& context, ports::StopMode mode) {
  if (mode == ports::StopMode::orderly) {
    end_outside_senders(context);
    context.server.ask_to_stop();
    const auto done = stop_server(while_shutting_down(context));
    if (done && !context.server.postmaster()) return {};
    context.log.warn("the clean shutdown failed: {}",
                     done ? "the server is still running" : done.error().what);
  }
  if (auto done = context.server.stop(ports::StopMode::immediate, context.deadline); !done)
    return done;
  return context.server.keep_down(context.deadline);
}

// When the node is let back, its gate must know that it was primary. The guard may never have
// recorded that.
void note_former_primary(const Context& context, const model::ControlData& control) {
  if (control.was_standby || context.server.is_fresh_copy()) return;
  const auto armed = arm_primary(context, {control.system_identifier, control.timeline()});
  if (!armed)
    context.log.error("cannot record this node as former primary: {}", armed.error().what);
}

model::Result<FenceOutcome> fence_witness(const Context& context, const Fence& fence) {
  const auto was_fenced = write_record(context, fence);
  if (!was_fenced) return std::unexpected(was_fenced.error());
  const FenceOutcome outcome{.was_running = context.kept_wal->is_receiving(),
                             .was_fenced = *was_fenced};
  if (auto done = context.kept_wal->stop(context.deadline); !done)
    return std::unexpected(done.error());
  return outcome;
}

bool accepts_writes(const Context& context, const ports::SqlTarget& target) {
  const auto server =
      observe::ask_server(context.sql, target, context.deadline.within(kWriterQueryTimeout));
  return server && !server->in_recovery;
}

// The second writable node may have been stopped since the user saw it, by its guard or by another
// user.
model::Result<void> check_another_writes(const Context& context, const model::Node* beside) {
  const bool named = beside != nullptr && beside->name != context.self.name;
  if (named && accepts_writes(context, superuser_at(context, *beside))) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = "it accepts writes" + (named ? ", and " + beside->name + " does not any more" : ""),
      .node = context.self.name,
      .hint = named ? "see pgmahout status" : "run pgmahout switchover first"});
}

}  // namespace

FenceOutcome outcome_from_json(const nlohmann::json& answer) {
  FenceOutcome outcome{.was_running = model::field(answer, "was_running", false),
                       .was_fenced = model::field(answer, "was_fenced", true)};
  const auto timeline = model::field<std::uint32_t>(answer, "end_timeline", 0);
  const auto lsn = model::parse_lsn(model::field<std::string>(answer, "end_lsn", ""));
  if (timeline != 0 && lsn) outcome.end = {{timeline}, *lsn};
  return outcome;
}

model::Result<FenceOutcome> fence(const Context& context, const Fence& fence,
                                  ports::StopMode mode) {
  if (context.self.witness) return fence_witness(context, fence);
  FenceOutcome outcome{.was_running = context.server.postmaster().has_value()};
  const auto was_fenced = write_record(context, fence);
  if (was_fenced) outcome.was_fenced = *was_fenced;
  if (!was_fenced) {
    context.log.error("the fence is not durable: {}", was_fenced.error().what);
    // The caller of an orderly stop can still leave the node as it is. An immediate stop goes
    // ahead: a full disk must not leave a second primary running.
    if (mode == ports::StopMode::orderly) return std::unexpected(was_fenced.error());
    if (auto marked = context.server.set_standby_signal(true); !marked)
      context.log.error("no standby.signal: {}", marked.error().what);
    if (auto stopped = context.server.stop(ports::StopMode::immediate, context.deadline); !stopped)
      return std::unexpected(stopped.error());
    return std::unexpected(was_fenced.error());
  }
  if (auto done = context.server.set_standby_signal(true); !done)
    context.log.error("no standby.signal: {}", done.error().what);
  if (auto done = stop(context, mode); !done) return std::unexpected(done.error());
  const auto control = context.server.control_data(context.deadline);
  if (!control) return outcome;
  note_former_primary(context, *control);
  // The last checkpoint record is the end of WAL only on a primary that was shut down cleanly.
  if (control->shut_down) outcome.end = control->checkpoint;
  return outcome;
}

model::Result<void> note_fence(const Context& context, const Fence& fence) {
  return model::without_value(write_record(context, fence));
}

// The node may have been promoted since the user saw it as a standby. One of two writable nodes is
// stopped immediately: its further writes are discarded anyway, and an orderly stop would wait for
// standbys.
model::Result<void> hold(const Context& context, const std::string& reason,
                         const model::Node* beside) {
  const bool writes = accepts_writes(context, local_superuser(context));
  if (writes)
    if (auto may = check_another_writes(context, beside); !may) return may;
  const Journal journal(context, "fence");
  journal.note({{"held", reason}});
  return model::without_value(
      fence(context, {.reason = reason, .operation = journal.id(), .held = true},
            writes ? ports::StopMode::immediate : ports::StopMode::orderly));
}

model::Result<bool> let_go(const Context& context) {
  const auto record = context.store.read(model::kFenceRecord);
  if (!record) return std::unexpected(record.error());
  if (!is_held(*record)) return false;
  Fence fence = model::parse_fence(**record);
  fence.held = false;
  const auto done = context.store.replace_if(model::kFenceRecord, **record, to_text(fence));
  if (done && *done) Journal(context, "fence").note({{"let_go", fence.reason}});
  return done;
}

model::Result<void> check_not_held(const Context& context) {
  const auto record = context.store.read(model::kFenceRecord);
  if (!record) return std::unexpected(record.error());
  if (!is_held(*record)) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = context.self.name + " is held down: " + model::parse_fence(**record).reason,
      .hint = "pgmahout unfence " + context.self.name + " releases it"});
}

model::Result<std::optional<Fence>> read_fence(const Context& context) {
  const auto text = context.store.read(model::kFenceRecord);
  if (!text) return std::unexpected(text.error());
  if (!*text) return std::nullopt;
  return model::parse_fence(**text);
}

model::Result<bool> release(const Context& context, const std::string& operation) {
  const auto record = fence_of(context, operation);
  if (!record) return std::unexpected(record.error());
  if (!*record) return false;
  Fence fence = model::parse_fence(**record);
  if (fence.released) return false;
  fence.released = true;
  return context.store.replace_if(model::kFenceRecord, **record, to_text(fence));
}

model::Result<bool> unfence_after(const Context& context, const std::string& operation) {
  const auto record = fence_of(context, operation);
  if (!record) return std::unexpected(record.error());
  if (!*record || is_held(*record) || model::parse_fence(**record).needs_copy) return false;
  return context.store.remove_if(model::kFenceRecord, **record);
}

model::Result<bool> lift_answered_fence(const Context& context) {
  const auto record = context.store.read(model::kFenceRecord);
  if (!record) return std::unexpected(record.error());
  if (!*record) return true;
  if (is_kept_down(*record)) return false;
  return context.store.remove_if(model::kFenceRecord, **record);
}

model::Result<void> unfence(const Context& context) {
  return context.store.remove(model::kFenceRecord);
}

}  // namespace pgmahout::act
