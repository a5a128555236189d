#include "node/act/cluster_restore/prepare.hpp"

#include <algorithm>
#include <filesystem>
#include <thread>

#include "model/json.hpp"
#include "node/act/backup/last_wal.hpp"
#include "node/act/backup/private_server.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/cluster_restore/detach_copy.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/login_keeper.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/observe/data_directory.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::cluster_restore {

namespace {

using decide::RestoreSource;

// In the node's store.
constexpr const char* kRecord = "going_back.json";
constexpr ports::Duration kHoldTimeout{60000};
constexpr ports::Duration kLoginTimeout{2000};

std::string home(const Context& context) { return context.layout.state + "/going_back"; }

// If no node can tell what is replaced, the newest timeline is the best guess.
model::PendingRestore abandoned_by_restore(const Order& order, const RestoreSource& source) {
  const auto replaced = order.replaced.value_or(model::WalEnd{order.cluster, {source.newest, {}}});
  return {.moment = order.moment,
          .left = replaced.position.timeline.number,
          .of = to_string(replaced.cluster),
          .may_lose = order.may_lose};
}

// If this node is the primary, nobody else has its last WAL.
model::Result<void> keep_down(const Context& context, ports::Backups& own, const Order& order) {
  const Journal journal(context, "go_back");
  journal.note({{"prepares", order.moment}});
  const auto stopped = fence(
      within(context, kHoldTimeout),
      {.reason = "its data go back to " + order.moment, .operation = journal.id(), .held = true},
      ports::StopMode::orderly);
  if (!stopped || order.primary == nullptr || order.primary->name != context.self.name)
    return model::without_value(stopped);
  return push_last_wal(context, own, {.is_unclean = !stopped->end, .may_lose = order.may_lose});
}

model::Result<void> secure_present_data(const Context& context, ports::Backups& own,
                                        const Order& order) {
  model::Result<void> done;
  if (order.primary != nullptr) {
    order.on_step("waiting for the last WAL to get to the backups");
    done = await_wal_of(context, own, *order.primary);
  }
  if (order.may_lose) return {};
  if (!done)
    done.error().hint = "repair that; or give up what the backups lack with --allow-data-loss";
  const auto obstacle = done ? obstacle_to_undo(context, own, order) : "";
  if (obstacle.empty()) return done;
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = obstacle + ", so this restore could not be undone",
                                      .node = context.self.name,
                                      .hint = "make a backup first: pgmahout backup"});
}

// pgBackRest's lines still set restore_command and turn archiving off. A copy has only the settings
// of its inventory: one of the original's could run a command that writes to the original's places.
model::Result<void> make_standby(const Context& context, const Order& order) {
  const std::string& data = context.cluster.postgresql.data_directory;
  const std::string conf = data + "/postgresql.auto.conf";
  const auto restored = ports::read_file(conf);
  if (!restored) return std::unexpected(restored.error());
  const auto is_of_restore = [&](const std::string& name) {
    return order.is_copy || name == "restore_command" || name == "archive_mode" ||
           name == "synchronous_standby_names";
  };
  const std::string own = clone::without_parameters(unsealed(*restored), is_of_restore);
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

model::Result<void> bring_to_today(const Context& context, PrivateServer& server,
                                   const Order& order) {
  auto done = order.is_copy ? cut_ties(context, server) : model::Result<void>();
  if (done) done = renew_logins(context, server.login(), order.verifiers);
  return done && order.is_copy ? give_identity(context, server, order.cluster) : done;
}

model::Result<std::string> replay(const Context& context, const RestoreSource& source,
                                  const Order& order) {
  const std::string& data = context.cluster.postgresql.data_directory;
  const auto taken = names_of_taken_timelines(data, source);
  for (const auto& file : taken)
    if (auto done = ports::write_file(file, "# left behind\n"); !done)
      return std::unexpected(done.error());
  PrivateServer server(context, home(context), data);
  auto last_commit = server.replay(source, order.has_all_wal() && source.has_all_since &&
                                               order.target.by == model::RestoreTarget::By::time);
  if (last_commit)
    if (auto done = bring_to_today(context, server, order); !done)
      last_commit = std::unexpected(done.error());
  const auto stopped = server.stop(ports::StopMode::orderly, context.deadline.apart(kHoldTimeout));
  if (!last_commit) return last_commit;
  if (!stopped) return std::unexpected(stopped.error());
  for (const auto& file : taken)
    if (auto done = ports::remove_tree(file); !done) return std::unexpected(done.error());
  return last_commit;
}

// pgBackRest refuses a directory that has files, and no data. The fence record keeps the server
// down without standby.signal.
model::Result<void> remove_leftovers(const Context& context, const clone::Workplace& workplace) {
  const auto seen = observe::inspect_directory(context.shell, workplace.data(),
                                               context.layout.postgresql_bin, context.deadline);
  if (!seen || seen->content != observe::DirectoryContent::empty)
    return context.server.set_standby_signal(false);
  for (const auto name : observe::kEntriesOfData)
    if (auto done = ports::remove_tree(std::filesystem::path(workplace.data()) / name); !done)
      return done;
  return {};
}

model::Result<std::string> place_of_restored_wal(const Context& context) {
  const std::string& data = context.cluster.postgresql.data_directory;
  std::error_code unknown;
  if (exists(std::filesystem::symlink_status(data + "/pg_wal", unknown))) return wal_link_in(data);
  return free_wal_place(context);
}

model::Result<std::string> replace_data(const Context& context, ports::Backups& backups,
                                        const RestoreSource& source, const Order& order) {
  const std::string& data = context.cluster.postgresql.data_directory;
  order.on_step("copying the data back, where they differ");
  // pgBackRest refuses to restore beside the lock that a power loss leaves.
  auto done = PrivateServer(context, home(context), data).clear();
  if (done) done = remove_leftovers(context, clone::workplace_of(context));
  const auto wal = place_of_restored_wal(context);
  if (done) done = model::without_value(wal);
  // This node's server is down, so the restore can use every CPU.
  const int processes = std::max(context.cluster.backup.processes,
                                 static_cast<int>(std::thread::hardware_concurrency()));
  if (done)
    done = restore_files(context, backups, order.cluster, source,
                         {.directory = data,
                          .in_place = true,
                          .processes = processes,
                          .wal_link = *wal,
                          .own_tablespaces = own_places(context).tablespaces});
  if (!done) return std::unexpected(done.error());
  order.on_step("replaying what was written after the backup");
  return replay(context, source, order);
}

// Checkpoints the other servers, so that they stop quickly later, while clients wait.
void checkpoint_peers(const Context& context, const Order& order) {
  auto nodes = peers_with_server(context);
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
  if (order.is_copy) return {};
  const auto newest = kept_history(context, backups, order.cluster, source.newest);
  if (!newest && order.may_lose) return {};  // the newest timeline may never have got there
  if (!newest) return std::unexpected(newest.error());
  return note_given_up(context, decide::given_up_in(*newest));
}

}  // namespace

model::Result<std::string> prepare(const Context& context, ports::Backups& backups,
                                   ports::Backups& own, const Order& order) {
  const auto workplace = clone::workplace_of(context);
  const auto alone = workplace.lock();
  if (!alone) return std::unexpected(alone.error());
  if (auto done = secure_present_data(context, own, order); !done)
    return std::unexpected(done.error());
  const auto source = plan(context, backups, order);
  if (!source) return std::unexpected(source.error());
  order.on_step("stopping this node");
  if (auto done = keep_down(context, own, order); !done) return std::unexpected(done.error());
  auto state = abandoned_by_restore(order, *source);
  if (auto done = note_prepared(context, state); !done) return std::unexpected(done.error());
  model::Result<std::string> last_commit;
  context.runner.run({[&] { last_commit = replace_data(context, backups, *source, order); },
                      [&] { checkpoint_peers(context, order); }});
  if (!last_commit) return last_commit;
  auto done = remember_restores(context, backups, order, *source);
  if (done) done = make_standby(context, order);
  // The record of this node's time as primary does not apply to the restored data.
  if (done) done = forget_primary(context);
  state.ready = true;
  state.last_commit = *last_commit;
  if (done) done = note_prepared(context, state);
  if (!done) return std::unexpected(done.error());
  return last_commit;
}

model::Result<void> give_up(const Context& context, const model::Node& primary) {
  if (prepared(context)) {
    const auto workplace = clone::workplace_of(context);
    PrivateServer server(context, home(context), workplace.data());
    if (auto done = server.stop(ports::StopMode::immediate, context.deadline); !done) return done;
    std::ignore = own_places(context);
    if (auto done = workplace.discard(); !done) return done;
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
  const nlohmann::json record{{"moment", state.moment},     {"ready", state.ready},
                              {"left", state.left},         {"of", state.of},
                              {"may_lose", state.may_lose}, {"last_commit", state.last_commit}};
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
      .of = model::field<std::string>(record, "of", ""),
      .may_lose = model::field(record, "may_lose", false),
      .last_commit = model::field<std::string>(record, "last_commit", "")};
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
