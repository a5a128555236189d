#include <array>
#include <string_view>
#include <utility>

#include "model/repositories.hpp"
#include "node/act/backup/archiver.hpp"
#include "node/act/backup/aside.hpp"
#include "node/act/backup/former_clusters.hpp"
#include "node/act/backup/hand_over.hpp"
#include "node/act/backup/late_wal.hpp"
#include "node/act/backup/make_backup.hpp"
#include "node/act/backup/own_repository.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/backup/test_restore.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/process/log.hpp"
#include "node/act/process/tool.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/observe/server.hpp"
#include "pgbackrest_login.hpp"
#include "programs.hpp"

namespace pgmahout {

namespace {

constexpr ports::Duration kArchiverInterval{250};
constexpr ports::Duration kLedgerInterval{60000};
constexpr ports::Duration kLeftoverInterval{10000};
constexpr ports::Duration kRepositorySetupTimeout{60000};
constexpr ports::Duration kNeighboursTimeout{600000};

struct LedgerKeeper {
  const act::Context& context;

  void poll() const {
    if (!context.server.postmaster()) return;
    if (const auto done = act::write_ledger(context); !done)
      context.log.warn("cannot write to the heartbeat table: {}", to_string(done.error()));
  }
};

// Finishes what an upgrade, a restore or a new target has left on this node.
struct LeftoverKeeper {
  const act::Context& context;
  std::string failure;
  std::pair<model::SystemIdentifier, model::Timeline> unmarked;  ///< a restore begins a timeline

  // A standby that does not stream may still have the data of a former cluster. No node lets
  // another delete its backups.
  model::Result<void> unmark_once() {
    if (const auto* keeper = context.cluster.repository_node();
        keeper != nullptr && keeper != &context.self)
      return {};
    const auto server = observe::ask_server(context.sql, act::local_superuser(context),
                                            context.deadline.within(kLeftoverInterval));
    if (!server || (server->in_recovery && !server->receiving)) return {};
    const std::pair serving{server->system_identifier, server->timeline};
    if (serving == unmarked) return {};
    return act::unmark_cluster(context, serving.first).transform([&] { unmarked = serving; });
  }

  void poll() {
    auto done = act::send_late_wal(context);
    if (done) done = act::mark_former_clusters(context);
    if (auto cleared = unmark_once(); !cleared) done = cleared;
    if (!context.cluster.backup.is_second)
      if (auto expired = act::expire_left_repositories(context); !expired) done = expired;
    const auto before = std::exchange(failure, done ? "" : done.error().what);
    if (!done && failure != before) context.log.warn("{}", to_string(done.error()));
  }
};

model::Result<void> archive(const act::Context& context) {
  auto backups = act::backups_of(context);
  act::Archiver archiver(context, backups);
  LedgerKeeper keeper{context};
  LeftoverKeeper leftovers{context, {}, {}};
  context.runner.run(
      {[&] { act::poll_until_stopped(archiver, context.deadline, kArchiverInterval); },
       [&] { act::poll_until_stopped(keeper, context.deadline, kLedgerInterval); },
       [&] { act::poll_until_stopped(leftovers, context.deadline, kLeftoverInterval); },
       [&] { act::keep_room_for_data(context); }});
  return {};
}

// Run by site.yml: checks that the repository is usable before anything relies on it. A standby
// only lists what the primary has created there.
model::Result<void> prepare_one(const act::Context& context) {
  const auto in_time = [&] { return context.deadline.within(kRepositorySetupTimeout); };
  auto backups = act::backups_of(context);
  const auto server = observe::ask_server(context.sql, act::local_superuser(context), in_time());
  if (!server) return std::unexpected(server.error());
  const auto& cluster = server->system_identifier;
  auto done = model::without_value(backups.list(cluster, in_time()));
  if (done || server->in_recovery || done.error().kind != model::ErrorKind::refused) return done;
  done = act::check_nobody_writes(
      act::within(context, kNeighboursTimeout), backups, [](const std::string&) { return true; },
      [&](const std::string& step) { context.log.info("{}", step); });
  if (done) done = backups.prepare(cluster, in_time());
  return done ? model::without_value(backups.list(cluster, in_time())) : done;
}

model::Result<void> prepare(const act::Context& context) {
  if (auto noted = act::note_own_repository(context); !noted) return noted;
  if (act::sites::read_record(context)) return {};
  auto done = prepare_one(context);
  for (const auto& other : model::by_other_repository(context.cluster)) {
    if (!done) break;
    done = prepare_one(act::with_cluster(context, other));
    if (!done) done.error().what = "the second repository: " + done.error().what;
  }
  return done;
}

// pgBackRest needs a primary.
model::Result<void> back_up_if_due(const act::Context& context) {
  if (act::sites::read_record(context)) return {};
  // A killed test restore leaves a full copy of the data behind.
  if (const auto cleared = act::take_scratch(context); !cleared)
    context.log.info("{}", cleared.error().what);
  auto backups = act::backups_of(context);
  return act::make_due_backup(context, backups);
}

model::Result<void> test_if_due(const act::Context& context) {
  if (act::sites::read_record(context)) return {};
  auto backups = act::backups_of(context);
  act::make_due_test_restore(context, backups);
  return {};
}

struct BackupVerb {
  std::string_view name;
  model::Result<void> (*body)(const act::Context& context);
};

constexpr std::array<BackupVerb, 5> kBackupVerbs{{{"archive", archive},
                                                  {"prepare", prepare},
                                                  {"due", back_up_if_due},
                                                  {"test", test_if_due},
                                                  {"hand-over", act::hand_backups_over}}};

model::Result<void> run_backup_verb(const act::Context& context,
                                    const std::vector<std::string>& arguments) {
  for (const auto& verb : kBackupVerbs)
    if (verb.name == arguments.front()) return verb.body(context);
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::usage,
                   .what = "unknown command: " + arguments.front(),
                   .hint = "the commands are archive, prepare, due, test and hand-over"});
}

}  // namespace

int run_backup(int argc, char** argv) {
  // The forced command of the backup host's SSH key.
  if (argc == 2 && std::string_view(argv[1]) == "answer") {
    const auto log = act::make_log("backup");
    return act::report(*log, answer_pgbackrest({}, *log).error());
  }
  constexpr std::chrono::hours kYears{24 * 365 * 20};
  return act::run_tool(
      {.name = "backup", .arguments = 1, .deadline = kYears, .body = run_backup_verb}, argc, argv);
}

}  // namespace pgmahout
