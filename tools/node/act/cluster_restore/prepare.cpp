#include "node/act/cluster_restore/prepare.hpp"

#include <algorithm>
#include <thread>

#include "decide/backup/holes.hpp"
#include "model/json.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/private_server.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/clone/standby_files.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/arm_primary.hpp"
#include "node/act/journal.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::cluster_restore {

namespace {

using decide::RestoreSource;

// In the node's store.
constexpr const char* kRecord = "going_back.json";
constexpr ports::Duration kHoldTimeout{60000};
constexpr ports::Duration kLoginTimeout{2000};

std::string home(const Context& context) { return context.layout.state + "/going_back"; }

// By default the newest timeline in the backups is abandoned, in case no primary shuts down cleanly
// and reports its own. If this node was the primary, its own timeline is abandoned.
model::PendingRestore abandoned_by_restore(const Context& context, const Order& order,
                                           const RestoreSource& source) {
  model::PendingRestore state{
      .moment = order.moment, .left = source.newest.number, .of = to_string(order.cluster)};
  const auto control = context.server.control_data(context.deadline);
  const bool led = order.primary != nullptr && order.primary->name == context.self.name;
  if (!led || !control) return state;
  state.left = control->timeline().number;
  state.of = to_string(control->system_identifier);
  return state;
}

model::Result<void> keep_down(const Context& context, const Order& order) {
  const Journal journal(context, "go_back");
  journal.note({{"prepares", order.moment}});
  return model::without_value(fence(
      within(context, kHoldTimeout),
      {.reason = "its data go back to " + order.moment, .operation = journal.id(), .held = true},
      ports::StopMode::orderly));
}

model::Result<void> catch_up(const Context& context, ports::Backups& backups, const Order& order) {
  if (order.primary == nullptr) return {};
  order.on_step("waiting for the last WAL to get to the backups");
  return await_wal_of(context, backups, *order.primary);
}

// The restored configuration still sets restore_command and turns archiving off.
model::Result<void> make_standby(const Context& context) {
  const std::string& data = context.cluster.postgresql.data_directory;
  const std::string conf = data + "/postgresql.auto.conf";
  const auto restored = ports::read_file(conf);
  if (!restored) return std::unexpected(restored.error());
  const auto is_of_restore = [](const std::string& name) {
    return name == "restore_command" || name == "archive_mode";
  };
  const std::string own = clone::without_parameters(*restored, is_of_restore);
  if (auto done = ports::write_file(conf, own); !done) return done;
  return clone::write_standby_files(data, {});
}

// PostgreSQL picks the first timeline number that has no history file, locally or in the backups.
// With a number that the cluster has already used, it could not archive anything.
std::vector<std::string> names_of_taken_timelines(const std::string& data,
                                                  const RestoreSource& source) {
  std::vector<std::string> files;
  for (model::Timeline taken{source.timeline.number + 1}; taken <= source.newest; ++taken.number)
    files.push_back(data + "/pg_wal/" + history_file_name(taken));
  return files;
}

model::Result<std::string> replay(const Context& context, const RestoreSource& source,
                                  bool has_all) {
  const std::string& data = context.cluster.postgresql.data_directory;
  const auto taken = names_of_taken_timelines(data, source);
  for (const auto& file : taken)
    if (auto done = ports::write_file(file, "# left behind\n"); !done)
      return std::unexpected(done.error());
  PrivateServer server(context, home(context), data);
  auto last_commit = server.replay(has_all);
  ports::SystemClock clock;
  const auto stopped = server.stop(ports::StopMode::orderly, ports::Deadline(clock, kHoldTimeout));
  if (!last_commit) return last_commit;
  if (!stopped) return std::unexpected(stopped.error());
  for (const auto& file : taken)
    if (auto done = ports::remove_tree(file); !done) return std::unexpected(done.error());
  return last_commit;
}

model::Result<std::string> replace_data(const Context& context, ports::Backups& backups,
                                        const RestoreSource& source, const Order& order) {
  const std::string& data = context.cluster.postgresql.data_directory;
  order.on_step("copying the data back, where they differ");
  // On a node without data, the fence leaves only this file, and pgBackRest refuses to restore next
  // to it. The fence record keeps the server down.
  if (auto done = context.server.set_standby_signal(false); !done)
    return std::unexpected(done.error());
  // This node's server is down, so the restore can use every CPU.
  const int processes = std::max(context.cluster.backup.processes,
                                 static_cast<int>(std::thread::hardware_concurrency()));
  if (auto done = backups.restore(order.cluster,
                                  {.directory = data,
                                   .in_place = true,
                                   .processes = processes,
                                   .backup = source.backup.label,
                                   .timeline = source.timeline,
                                   .target = source.target,
                                   .on_progress = order.on_progress},
                                  context.deadline);
      !done)
    return std::unexpected(done.error());
  order.on_step("replaying what was written after the backup");
  // prepare() has already waited for the last WAL.
  const bool came = order.primary != nullptr && order.target.by == model::RestoreTarget::By::time;
  return replay(context, source, came && source.has_all_since);
}

// Checkpoints the other servers, so that they stop quickly later, while clients wait.
void checkpoint_peers(const Context& context, const Order& order) {
  auto nodes = peers(context);
  // A standby's restartpoint only reaches the primary's last checkpoint.
  std::ranges::stable_partition(nodes,
                                [&](const model::Node* node) { return node == order.primary; });
  for (const auto* node : nodes) {
    const auto server =
        context.sql.connect(superuser_at(context, *node), context.deadline.within(kLoginTimeout));
    if (!server) continue;
    const auto done = (*server)->run({.text = "CHECKPOINT"}, context.deadline.within(kHoldTimeout));
    if (!done) context.log.info("{} may stop slowly: {}", node->name, done.error().what);
  }
}

// The restored history file lacks the restores that happened after its timeline began.
model::Result<void> remember_restores(const Context& context, ports::Backups& backups,
                                      const Order& order, const RestoreSource& source) {
  const auto newest = kept_history(context, backups, order.cluster, source.newest);
  if (!newest) return std::unexpected(newest.error());
  return note_given_up(context, decide::given_up_in(*newest));
}

}  // namespace

model::Result<RestoreSource> plan(const Context& context, ports::Backups& backups,
                                  const Order& order) {
  const auto present = survey(context, backups, order.cluster);
  if (!present) return std::unexpected(present.error());
  auto source = order.timeline
                    ? find_source(context, backups, order.cluster, order.target, order.timeline)
                    : decide::choose_source(*present, order.target);
  if (!source || order.primary == nullptr || !decide::has_open_hole(present->holes)) return source;
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "the backups lack WAL, so this restore could not be undone",
                   .node = context.self.name,
                   .hint = "make a backup first: pgmahout backup"});
}

model::Result<std::string> prepare(const Context& context, ports::Backups& backups,
                                   const Order& order) {
  const auto workplace = clone::workplace_of(context);
  const auto alone = workplace.lock();
  if (!alone) return std::unexpected(alone.error());
  if (auto done = catch_up(context, backups, order); !done) return std::unexpected(done.error());
  const auto source = plan(context, backups, order);
  if (!source) return std::unexpected(source.error());
  order.on_step("stopping this node");
  if (auto done = keep_down(context, order); !done) return std::unexpected(done.error());
  if (order.primary != nullptr && order.primary->name == context.self.name)
    if (auto done = push_last_wal(context, backups); !done) return std::unexpected(done.error());
  auto state = abandoned_by_restore(context, order, *source);
  if (auto done = note_prepared(context, state); !done) return std::unexpected(done.error());
  model::Result<std::string> last_commit;
  context.runner.run({[&] { last_commit = replace_data(context, backups, *source, order); },
                      [&] { checkpoint_peers(context, order); }});
  if (!last_commit) return last_commit;
  if (auto done = remember_restores(context, backups, order, *source); !done)
    return std::unexpected(done.error());
  if (auto done = make_standby(context); !done) return std::unexpected(done.error());
  // The record of this node's time as primary does not apply to the restored data.
  if (auto done = forget_primary(context); !done) return std::unexpected(done.error());
  state.ready = true;
  if (auto done = note_prepared(context, state); !done) return std::unexpected(done.error());
  return last_commit;
}

model::Result<void> give_up(const Context& context, const model::Node& primary) {
  if (prepared(context)) {
    const std::string data = clone::workplace_of(context).data();
    PrivateServer server(context, home(context), data);
    if (auto done = server.stop(ports::StopMode::immediate, context.deadline); !done) return done;
    if (auto done = ports::remove_tree(data); !done) return done;
  }
  if (auto done = unfence(context); !done) return done;
  const auto copied = clone::run(context, {.primary = primary,
                                           .replace = true,
                                           .start = true,
                                           .on_progress = [](const clone::Progress&) {}});
  if (!copied) return std::unexpected(copied.error());
  // Removed last, so that repeating the request picks up an interrupted copy.
  return forget_prepared(context);
}

// While this record exists, nothing starts the server here, and only the restore may use the data
// directory.
model::Result<void> note_prepared(const Context& context, const model::PendingRestore& state) {
  const nlohmann::json record{
      {"moment", state.moment}, {"ready", state.ready}, {"left", state.left}, {"of", state.of}};
  return context.store.write(kRecord, model::to_line(record));
}

std::optional<model::PendingRestore> prepared(const Context& context) {
  const auto text = context.store.read(kRecord);
  if (!text || !*text) return std::nullopt;
  const auto record = model::parse_json(**text);
  return model::PendingRestore{
      .moment = model::field<std::string>(record, "moment", "an earlier moment"),
      .ready = model::field(record, "ready", false),
      .left = model::field<std::uint32_t>(record, "left", 0),
      .of = model::field<std::string>(record, "of", "")};
}

model::Result<void> forget_prepared(const Context& context) {
  if (auto done = ports::remove_tree(home(context)); !done) return done;
  return context.store.remove(kRecord);
}

model::Result<void> note_given_up(const Context& context,
                                  const std::vector<decide::AbandonedTimeline>& links) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  const std::string file = context.cluster.postgresql.data_directory + "/pg_wal/" +
                           history_file_name(control->timeline());
  const auto history = ports::read_file(file);
  if (!history) return std::unexpected(history.error());
  return ports::write_file(file, decide::with_given_up(*history, links));
}

}  // namespace pgmahout::act::cluster_restore
