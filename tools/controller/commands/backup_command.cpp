#include <fmt/format.h>

#include <iostream>
#include <memory>
#include <optional>

#include "access.hpp"
#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/agent/ask_repository.hpp"
#include "controller/report/backups_output.hpp"
#include "decide/backup/backup_node.hpp"
#include "model/json.hpp"
#include "observe/backup_json.hpp"
#include "ports/signal_stop.hpp"
#include "restore_command.hpp"
#include "status_line.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kServerPollTimeout{15000};
constexpr std::chrono::hours kBackupTimeout{24};
constexpr ports::Duration kBackupListTimeout{60000};

struct BackupOptions {
  AccessOptions access;
  bool full = false;
  bool json = false;
  std::string what = "make";
  std::string name;  // of a mark
};

/// Sends requests to the cluster's nodes, each with a time limit; a signal cancels them.
struct BackupClient {
  Access& access;
  ports::SignalStop stop;

  [[nodiscard]] ports::Deadline within(ports::Duration time) const {
    return {access.clock(), time, stop.token()};
  }
  [[nodiscard]] model::Result<decide::BackupPair> pair() const {
    return decide::choose_for_backup(servers(), access.cluster().replication);
  }
  [[nodiscard]] model::Observation servers() const {
    return agent::ask_servers(access.reach(), access.runner(), access.cluster(),
                              within(kServerPollTimeout));
  }
  [[nodiscard]] model::Result<nlohmann::json> order(
      const std::string& node, const nlohmann::json& request, ports::Duration time,
      const agent::OnProgress& on_progress = {}) const {
    return agent::call(access.reach(), *access.cluster().find(node), request, within(time),
                       on_progress);
  }
};

model::Result<model::StoredBackups> make(const BackupOptions& options, const BackupClient& asked) {
  // Only the nodes know which of them has the backups.
  if (asked.access.cluster().repository_node() != nullptr)
    (void)asked.access.poll(asked.stop.token());
  const auto pair = decide::choose_maker(asked.servers(), asked.access.cluster());
  if (!pair) return std::unexpected(pair.error());
  std::optional<StatusLine> line(pair->maker + " is backing up the data of " + pair->primary);
  const auto answer = asked.order(
      pair->maker,
      {{"operation", "backup"},
       {"kind", options.full ? "full" : "diff"},
       {"primary", pair->primary}},
      kBackupTimeout, [&](const nlohmann::json& progress) {
        if (progress.contains("work"))
          line.emplace(pair->maker + " is " + model::field<std::string>(progress, "work", ""));
      });
  if (!answer) return std::unexpected(answer.error());
  const auto made = observe::backup_from_json(*answer);
  if (!made) return std::unexpected(made.error());
  return model::StoredBackups{*made};
}

// Every node can list the backups, so the first answer is used.
model::ExitCode list(const BackupOptions& options, const BackupClient& asked) {
  model::Result<nlohmann::json> answer;
  for (const auto& node : asked.access.cluster().servers()) {
    answer = asked.order(node.name, {{"operation", "backups"}}, kBackupListTimeout);
    if (answer || answer.error().kind != model::ErrorKind::no_answer) break;
  }
  if (!answer) return refuse({answer.error()});
  const auto backups = observe::backups_from_json(*answer);
  if (!backups) return refuse({backups.error()});
  const auto holes = observe::holes_from_json(*answer);
  if (!holes) return refuse({holes.error()});
  if (options.json)
    std::cout << report::backups_json(asked.access.cluster().name, *backups, *holes);
  else
    std::cout << report::backups_text(*backups, *holes, report::stdout_style());
  return model::ExitCode::ok;
}

model::ExitCode list_clusters(const BackupClient& asked) {
  auto& access = asked.access;
  if (!access.cluster().backup.wanted())
    return refuse({{.kind = model::ErrorKind::refused,
                    .what = "the cluster has no backup repository",
                    .hint = "set pgmahout_backup_target in the inventory, then run site.yml"}});
  const auto clusters = agent::ask_clusters(access.reach(), access.cluster(), {},
                                            asked.within(10 * kBackupListTimeout));
  if (!clusters) return refuse({clusters.error()});
  std::cout << report::clusters_text(*clusters, identifier_in(access.poll(asked.stop.token())));
  return model::ExitCode::ok;
}

void share_mark(const BackupClient& asked, nlohmann::json request, const std::string& primary) {
  request["operation"] = "note-mark";
  for (const auto& node : asked.access.cluster().nodes) {
    if (node.name == primary) continue;
    if (const auto done = asked.order(node.name, request, kServerPollTimeout); !done)
      std::cerr << "warning: " << node.name << " could not record the mark: " << done.error().what
                << "\n";
  }
}

model::ExitCode mark(const BackupOptions& options, const BackupClient& asked) {
  const auto pair = asked.pair();
  if (!pair) return refuse({pair.error()});
  const auto answer = asked.order(pair->primary, {{"operation", "mark"}, {"name", options.name}},
                                  kServerPollTimeout);
  if (!answer) return refuse({answer.error()});
  share_mark(asked, *answer, pair->primary);
  std::cout << "created the restore point \"" << options.name << "\" at "
            << model::field<std::string>(*answer, "lsn", "?") << "\n";
  return model::ExitCode::ok;
}

// Runs a test restore. A failed test is a result too, and is reported with its reason.
model::ExitCode prove(const BackupClient& asked) {
  const auto pair = asked.pair();
  if (!pair) return refuse({pair.error()});
  RestoreSteps steps(pair->maker, false);
  const auto answer = agent::from_wire<agent::TestRestoreAnswer>(
      asked.order(pair->maker, to_wire(agent::TestRestoreRequest{pair->primary}), kBackupTimeout,
                  [&](const nlohmann::json& progress) { steps.print(progress); }));
  if (!answer) return refuse({answer.error()});
  const auto& [moment, seconds, wrong] = *answer;
  if (!wrong.empty())
    return refuse({{.kind = model::ErrorKind::failed,
                    .what = "the test restore to " + moment + " failed: " + wrong,
                    .node = pair->maker}});
  std::cout << "the test restore to " << moment << " succeeded; it took " << seconds << " s\n";
  return model::ExitCode::ok;
}

model::Error wrong_words(const std::string& what) {
  return {.kind = model::ErrorKind::usage, .what = what, .hint = "see pgmahout backup --help"};
}

model::Result<void> check(const BackupOptions& options) {
  const bool marks = options.what == "mark";
  if (marks && options.name.empty())
    return std::unexpected(wrong_words("a mark needs a name, such as before-release-7"));
  if (!marks && !options.name.empty())
    return std::unexpected(wrong_words(options.what + " takes no name"));
  if (options.json && options.what == "clusters")
    return std::unexpected(wrong_words("clusters has no --json"));
  if (options.full && options.what != "make")
    return std::unexpected(wrong_words("--full applies only when making a backup"));
  return {};
}

model::ExitCode backup(const BackupOptions& options) {
  if (const auto checked = check(options); !checked) return refuse({checked.error()});
  const auto access = Access::open(options.access);
  if (!access) return refuse(access.error());
  const BackupClient asked{.access = **access, .stop = {}};
  if (options.what == "mark") return mark(options, asked);
  if (options.what == "prove") return prove(asked);
  if (options.what == "list") return list(options, asked);
  if (options.what == "clusters") return list_clusters(asked);
  const auto made = make(options, asked);
  if (!made) return refuse({made.error()});
  if (options.json)
    std::cout << report::backups_json(asked.access.cluster().name, *made);
  else
    std::cout << report::backup_table(*made, report::stdout_style());
  return model::ExitCode::ok;
}

}  // namespace

void add_backup(CLI::App& app, Action& action) {
  const auto options = std::make_shared<BackupOptions>();
  CLI::App* command =
      app.add_subcommand("backup", "Make, list or test backups, or create a named restore point");
  command->footer(
      "example: pgmahout backup -i inventories/mine\n"
      "list the backups: pgmahout backup list -i inventories/mine\n"
      "run a test restore: pgmahout backup prove -i inventories/mine\n"
      "before a risky change: pgmahout backup mark before-release-7 -i inventories/mine");
  command->add_option("what", options->what, "make (default), list, clusters, mark or prove")
      ->check(CLI::IsMember({"make", "list", "clusters", "mark", "prove"}));
  command->add_option("name", options->name, "Name of the restore point, for mark");
  add_access(*command, options->access);
  add_repository_option(*command, options->access);
  command->add_flag("--full", options->full,
                    "Back up everything, not only what has changed since the last full backup");
  command->add_flag("--json", options->json, "Print the backups as JSON");
  command->callback([options, &action] { action = [options] { return backup(*options); }; });
}

}  // namespace pgmahout::cli
