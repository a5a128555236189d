#include "restore_command.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/agent/ask_repository.hpp"
#include "controller/report/backups_output.hpp"
#include "controller/report/plain_stream.hpp"
#include "decide/backup/backup_node.hpp"
#include "model/moment.hpp"
#include "model/wal_position.hpp"
#include "ports/agent/wire.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

model::Error wrong_target(std::string what, std::string hint = "") {
  return {.kind = model::ErrorKind::usage, .what = std::move(what), .hint = std::move(hint)};
}

model::Result<void> check_moment(const std::string& time) {
  const auto moment = model::parse_moment(time);
  if (!moment)
    return std::unexpected(wrong_target("\"" + time + "\" is not a valid time",
                                        "give date, time and zone: \"2026-12-21 14:05:00+01:00\""));
  const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  if (*moment <= now) return {};
  return std::unexpected(wrong_target(
      time + " is in the future",
      "it is " + model::moment_in_words(now) + " now; --latest restores the newest data"));
}

bool names_moment(const RestoreOptions& options) {
  return options.latest || !options.time.empty() || !options.name.empty() || !options.lsn.empty();
}

// A restore of the whole cluster has no default target: the user must name one.
model::Result<void> check_way(const RestoreOptions& options) {
  if (options.undo && options.cancel)
    return std::unexpected(wrong_target("--undo and --cancel cannot be combined"));
  const bool has_no_moment = options.undo || options.cancel;
  const bool is_whole = options.directory.empty() && options.database.empty();
  if (has_no_moment && (names_moment(options) || !is_whole))
    return std::unexpected(
        wrong_target("--undo and --cancel take no recovery target, --aside or --database"));
  if (is_whole && !has_no_moment && !names_moment(options))
    return std::unexpected(
        wrong_target("restoring the whole cluster needs a recovery target",
                     "give --to-time, --to-name, --to-lsn or --latest; to leave the cluster alone, "
                     "use --aside DIRECTORY for a separate server or --database for a dump"));
  if (!is_whole && (options.change.dry_run || options.change.json))
    return std::unexpected(
        wrong_target("--dry-run and --json apply only to a restore of the whole cluster"));
  if (!is_whole && options.allow_data_loss)
    return std::unexpected(
        wrong_target("--allow-data-loss applies only to a restore of the whole cluster"));
  if (options.database.empty() != options.out.empty())
    return std::unexpected(wrong_target("a dump needs both --database and --out FILE"));
  if (!options.tables.empty() && options.database.empty())
    return std::unexpected(wrong_target("--table needs --database"));
  if (!options.database.empty() && !options.directory.empty())
    return std::unexpected(wrong_target("--aside and --database cannot be combined"));
  return {};
}

model::ExitCode restore(const RestoreOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  auto checked = check_way(options);
  if (checked) checked = check_target(options, **access);
  if (!checked) return refuse({checked.error()});
  if (!options.database.empty()) return restore_dump(options, **access);
  if (options.directory.empty()) return restore_whole(options, **access);
  return restore_aside(options, **access);
}

// Returns the newest mark of that name on any node, or an empty object.
nlohmann::json mark_named(const std::string& name, Access& access) {
  constexpr ports::Duration kMarksTimeout{10000};
  std::string last;
  auto found = nlohmann::json::object();
  const ports::Deadline deadline(access.clock(), kMarksTimeout);
  const auto answers =
      ports::at_once(access.runner(), access.cluster().nodes, [&](const model::Node& node) {
        return agent::call(access.reach(), node, {{"operation", "marks"}}, deadline);
      });
  for (const auto& answer : answers)
    for (const auto& mark : answer ? (*answer)["marks"] : nlohmann::json::array()) {
      const auto at = model::field<std::string>(mark, "at", "");
      if (model::field<std::string>(mark, "name", "") != name || at <= last) continue;
      last = at;
      found = mark;
    }
  return found;
}

constexpr ports::Duration kNodeChoiceTimeout{15000};
constexpr std::chrono::hours kAsideRestoreTimeout{24};

void print_aside(const std::string& node, const nlohmann::json& answer) {
  const auto directory = model::field<std::string>(answer, "directory", "");
  const auto last = model::field<std::string>(answer, "last_commit", "");
  std::cout << "on " << node << " a server is running with the restored data"
            << (last.empty() ? "" : " up to the commit of " + last) << "\n"
            << "connect there:     sudo -u postgres psql -h " << directory << "\n"
            << "stop it:           sudo -u postgres "
            << model::field<std::string>(answer, "pg_ctl", "pg_ctl") << " -D " << directory
            << " stop\n"
            << "and remove it:     sudo rm -r " << directory << "\n";
}

model::Error cannot_write(const std::string& name) {
  return {.kind = model::ErrorKind::failed, .what = "cannot write " + name};
}

/// Restores on one node without changing the cluster. If there is no primary, it uses only the WAL
/// that the backups already have.
class AsideRestore {
 public:
  AsideRestore(const RestoreOptions& options, Access& access) : options_(options), access_(access) {
    const auto pair =
        decide::choose_for_backup(agent::ask_servers(access.reach(), access.runner(),
                                                     access.cluster(), within(kNodeChoiceTimeout)),
                                  access.cluster().replication);
    if (pair) primary_ = pair->primary;
    node_ = options.node;
    if (node_.empty()) node_ = pair ? pair->maker : access.cluster().nodes.back().name;
  }

  [[nodiscard]] const std::string& node() const { return node_; }

  [[nodiscard]] model::Result<nlohmann::json> order(
      nlohmann::json request, const std::function<void(const std::string&)>& on_line = {}) {
    const auto& node = *access_.cluster().find(node_);
    const auto present = options_.lost.empty() ? "" : identifier_in(access_.poll(stop_.token()));
    const auto lost = cluster_of(options_, access_, present, stop_.token());
    if (!lost) return std::unexpected(lost.error());
    auto target = target_of(options_, access_, node, *lost, stop_.token());
    if (!target) return target;
    request.update(*target);
    request["primary"] = primary_;
    request["lost"] = *lost;
    RestoreSteps steps(node_, false);
    return agent::call(access_.reach(), node, request, within(kAsideRestoreTimeout),
                       [&](const nlohmann::json& progress) {
                         if (on_line && progress.contains("line"))
                           return on_line(model::field<std::string>(progress, "line", ""));
                         steps.print(progress);
                       });
  }

 private:
  [[nodiscard]] ports::Deadline within(ports::Duration time) {
    return {access_.clock(), time, stop_.token()};
  }

  const RestoreOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  std::string node_;
  std::string primary_;
};

/// The file that takes a dump, or standard output for "-". It bypasses std::cout, which escapes
/// control characters and would change the table data. The file appears whole or not at all, and
/// only its owner can ever open it.
class DumpOutput {
 public:
  explicit DumpOutput(const std::string& name) : name_(name) {
    if (name == "-") return;
    std::string unfinished = name + ".part.XXXXXX";
    const int descriptor = mkstemp(unfinished.data());
    file_ = descriptor < 0 ? nullptr : fdopen(descriptor, "w");
    if (descriptor >= 0) unfinished_ = unfinished;
  }
  ~DumpOutput() {
    if (file_ != nullptr && file_ != stdout) (void)std::fclose(file_);
    if (!unfinished_.empty()) (void)std::remove(unfinished_.c_str());
  }
  DumpOutput(const DumpOutput&) = delete;
  DumpOutput& operator=(const DumpOutput&) = delete;

  [[nodiscard]] bool is_good() const { return file_ != nullptr && std::ferror(file_) == 0; }

  void write(const std::string& bytes) {
    const auto& text = file_ == stdout && on_terminal_ ? report::plain(bytes) : bytes;
    (void)std::fwrite(text.data(), 1, text.size(), file_);
  }

  [[nodiscard]] bool finish() {
    if (std::fflush(file_) != 0 || !is_good()) return false;
    if (unfinished_.empty()) return true;
    if (fsync(fileno(file_)) != 0 || std::rename(unfinished_.c_str(), name_.c_str()) != 0)
      return false;
    unfinished_.clear();
    return true;
  }

 private:
  std::string name_;
  std::string unfinished_;
  std::FILE* file_ = stdout;
  bool on_terminal_ = isatty(STDOUT_FILENO) == 1;
};

}  // namespace

void add_target_options(CLI::App& command, RestoreOptions& options) {
  auto* target = command.add_option_group("moment", "Recovery target");
  target->add_option("--to-time", options.time, "A time with its zone");
  target->add_option("--to-name", options.name, "A restore point created by pgmahout backup mark");
  target->add_option("--to-lsn", options.lsn, "A position in the WAL");
  target->add_flag("--latest", options.latest,
                   "The newest data in the backups (default with --aside, and for a copy)");
  target->require_option(0, 1);
}

model::Result<void> check_target(const RestoreOptions& options, const Access& access) {
  if (!options.lsn.empty() && !model::parse_lsn(options.lsn))
    return std::unexpected(wrong_target("--to-lsn takes a WAL position such as 16/B374D848"));
  if (!options.node.empty() && access.cluster().find(options.node) == nullptr)
    return std::unexpected(wrong_target("there is no node " + options.node));
  if (options.time.empty()) return {};
  return check_moment(options.time);
}

model::Result<std::string> cluster_of(const RestoreOptions& options, Access& access,
                                      const std::string& present, const std::stop_token& stop) {
  constexpr ports::Duration kClusterListTimeout{600000};
  if (options.lost.empty()) return "";
  const auto clusters =
      agent::ask_clusters(access.reach(), access.cluster(), options.source,
                          ports::Deadline(access.clock(), kClusterListTimeout, stop));
  if (!clusters) return std::unexpected(clusters.error());
  auto chosen = decide::choose_cluster(*clusters, options.lost, present,
                                       access.cluster().postgresql.version.major_number);
  if (!chosen) std::cerr << report::clusters_text(*clusters, present);
  return chosen;
}

std::string identifier_in(const model::Reports& reports) {
  for (const auto& report : reports.nodes)
    if (report && report->server) return to_string(report->server->state.system_identifier);
  return "";
}

model::Result<Restores> ask_abandoned_timelines(const RestoreOptions& options, Access& access,
                                                const model::Node& node, const std::string& cluster,
                                                const std::stop_token& stop) {
  constexpr ports::Duration kSurveyTimeout{400000};
  constexpr ports::Duration kAbandonedTimelinesTimeout{15000};
  nlohmann::json request{{"operation", "given-up"}, {"cluster", cluster}};
  request.update(options.source);
  const auto kept = agent::call(access.reach(), node, request,
                                ports::Deadline(access.clock(), kSurveyTimeout, stop));
  if (!kept) return std::unexpected(kept.error());
  auto links = decide::given_up_in(model::field<std::string>(*kept, "history", ""));
  // The backups show a restore only once its first WAL file is archived, so the journals are read
  // too.
  for (const auto& [name, history] :
       agent::ask_history(access.reach(), access.runner(), access.cluster(),
                          ports::Deadline(access.clock(), kAbandonedTimelinesTimeout, stop))) {
    if (!history) continue;
    for (const auto& failover : history->failovers)
      if (failover.gave_up)
        links.push_back({.at = model::parse_moment(failover.place.at).value_or(0),
                         .timeline = *failover.gave_up,
                         .cluster = failover.gave_up_of});
  }
  return Restores{model::field<std::string>(*kept, "cluster", ""), std::move(links)};
}

model::Result<nlohmann::json> target_of(const RestoreOptions& options, Access& access,
                                        const model::Node& node, const std::string& cluster,
                                        const std::stop_token& stop) {
  nlohmann::json target{{"by", "latest"}, {"target", ""}, {"marked", ""}};
  const auto go_to = [&](const char* by, const std::string& text) {
    if (text.empty()) return;
    target["by"] = by;
    target["target"] = text;
  };
  go_to("time", options.time);
  go_to("name", options.name);
  go_to("lsn", options.lsn);
  // The nodes' marks are positions in this cluster's WAL, and mean nothing in another's.
  const bool is_marked_here = !options.name.empty() && options.lost.empty();
  const auto mark = is_marked_here ? mark_named(options.name, access) : nlohmann::json::object();
  target["marked"] = model::field<std::string>(mark, "lsn", "");
  const auto moment = model::parse_moment(model::field(mark, "at", options.time));
  if (!moment) return target;
  const auto restores = ask_abandoned_timelines(options, access, node, cluster, stop);
  if (!restores) return std::unexpected(restores.error());
  if (const auto timeline = decide::timeline_of(restores->links, restores->cluster, *moment))
    target["timeline"] = std::to_string(timeline->number);
  return target;
}

void add_restore(CLI::App& app, Action& action) {
  const auto options = std::make_shared<RestoreOptions>();
  CLI::App* command = app.add_subcommand(
      "restore",
      "Restore the cluster to a point in time, or restore its data separately for inspection");
  command->footer(
      "example: pgmahout restore --aside /data1/pgsql/15/yesterday --to-time "
      "'2026-12-20 17:00:00+01:00' -i inventories/mine\n"
      "dump one table: pgmahout restore --database shop --table orders --out orders.sql "
      "--to-time '2026-12-20 17:00:00+01:00' -i inventories/mine\n"
      "restore the whole cluster: pgmahout restore --to-time '2026-12-20 17:00:00+01:00' -i "
      "inventories/mine\n"
      "undo that restore: pgmahout restore --undo -i inventories/mine");
  add_change_options(*command, options->change);
  command->add_option("--aside", options->directory,
                      "Restore into this new or empty directory on a node and start a private "
                      "server there; the cluster is not changed");
  command->add_option(
      "--database", options->database,
      "Dump this database as SQL, as it was at the target; the cluster is not changed");
  command->add_option("--table", options->tables,
                      "Dump only this table, or those matching a pg_dump pattern; repeatable");
  command->add_option("--out", options->out, "File for the dump, or - for standard output");
  command->add_option("--on", options->node, "Node to restore on (default: a streaming standby)");
  command->add_option("--of", options->lost,
                      "Use the backups of a lost cluster: its system identifier, or last for the "
                      "only other one with data (default: this cluster)");
  add_target_options(*command, *options);
  command->add_flag("--allow-data-loss", options->allow_data_loss,
                    "Restore the whole cluster even if the backups lack its present data");
  command->add_flag("--undo", options->undo,
                    "Return the whole cluster to its state before the last restore");
  command->add_flag(
      "--cancel", options->cancel,
      "Cancel a restore of the whole cluster that was interrupted before it took effect");
  command->callback([options, &action] { action = [options] { return restore(*options); }; });
}

model::ExitCode restore_aside(const RestoreOptions& options, Access& access) {
  AsideRestore beside(options, access);
  const auto answer =
      beside.order({{"operation", "restore-aside"}, {"directory", options.directory}});
  if (!answer) return refuse({answer.error()});
  print_aside(beside.node(), *answer);
  return model::ExitCode::ok;
}

model::ExitCode restore_dump(const RestoreOptions& options, Access& access) {
  DumpOutput out(options.out);
  if (!out.is_good()) return refuse({cannot_write(options.out)});
  AsideRestore beside(options, access);
  std::string tables;
  for (const auto& table : options.tables) tables += table + "\n";
  const auto answer = beside.order(
      {{"operation", "restore-dump"}, {"database", options.database}, {"tables", tables}},
      [&](const std::string& line) { out.write(agent::text_to_bytes(line) + "\n"); });
  if (!answer) return refuse({answer.error()});
  if (!out.finish()) return refuse({cannot_write(options.out)});
  const auto last = model::field<std::string>(*answer, "last_commit", "");
  std::cerr << "dumped" << (last.empty() ? "" : ", up to the commit of " + last) << "\n";
  return model::ExitCode::ok;
}

}  // namespace pgmahout::cli
