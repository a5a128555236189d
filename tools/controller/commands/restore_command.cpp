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
#include "controller/agent/restore_lock.hpp"
#include "controller/decide/backup/lost.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/restore_proposal.hpp"
#include "controller/report/copy_progress.hpp"
#include "controller/report/plain_stream.hpp"
#include "decide/backup/backup_node.hpp"
#include "decide/status/evidence.hpp"
#include "decide/status/findings.hpp"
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
  if (options.database.empty() != options.out.empty())
    return std::unexpected(wrong_target("a dump needs both --database and --out FILE"));
  if (!options.tables.empty() && options.database.empty())
    return std::unexpected(wrong_target("--table needs --database"));
  if (!options.database.empty() && !options.directory.empty())
    return std::unexpected(wrong_target("--aside and --database cannot be combined"));
  return {};
}

model::Result<void> check(const RestoreOptions& options, const Access& access) {
  if (auto done = check_way(options); !done) return done;
  if (!options.lsn.empty() && !model::parse_lsn(options.lsn))
    return std::unexpected(wrong_target("--to-lsn takes a WAL position such as 16/B374D848"));
  if (!options.node.empty() && access.cluster().find(options.node) == nullptr)
    return std::unexpected(wrong_target("there is no node " + options.node));
  if (options.time.empty()) return {};
  return check_moment(options.time);
}

model::ExitCode restore(const RestoreOptions& options) {
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  if (const auto checked = check(options, **access); !checked) return refuse({checked.error()});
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
    auto target = target_of(options_, access_, node, options_.lost, stop_.token());
    if (!target) return target;
    request.update(*target);
    request["primary"] = primary_;
    request["lost"] = options_.lost;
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

// A restore may need a full copy.
constexpr std::chrono::hours kClusterRestoreTimeout{24};
constexpr ports::Duration kRestorePromotionTimeout{600000};
constexpr ports::Duration kRestoreLockTimeout{20000};
constexpr ports::Duration kClusterListTimeout{60000};
constexpr ports::Duration kStandbyPoll{300};

std::vector<std::string> clusters_in(const nlohmann::json& answer) {
  std::vector<std::string> clusters;
  for (const auto& each : answer.value("clusters", nlohmann::json::array()))
    if (each.is_string()) clusters.push_back(each);
  return clusters;
}

// The cluster's system identifier; empty if no server answers.
std::string identifier_in(const model::Reports& reports) {
  for (const auto& report : reports.nodes)
    if (report && report->server) return to_string(report->server->state.system_identifier);
  return "";
}

std::string words_of(const RestoreOptions& options) {
  if (options.undo) return "the moment before it went back";
  if (!options.name.empty()) return "\"" + options.name + "\"";
  if (!options.lsn.empty()) return options.lsn + " in the WAL";
  if (options.time.empty()) return "the last moment that the backups have";
  return model::moment_in_words(model::parse_moment(options.time).value_or(0));
}

// Takes the restore lock on the first node that answers, so that two users who reach the same nodes
// compete for the same lock.
std::jthread take_lock(const RestoreOptions& options, Access& access, const model::Reports& reports,
                       const std::stop_token& stop, model::Proposal& proposal) {
  if (options.change.dry_run || !proposal.allowed()) return {};
  for (const auto& node : access.cluster().nodes) {
    if (!reports.at(node.id)) continue;
    auto lock = agent::take_restore_lock(
        access.reach(), node, ports::Deadline(access.clock(), kRestoreLockTimeout, stop));
    proposal.preconditions.push_back(decide::holds_if("restore.alone", lock));
    return lock ? *std::move(lock) : std::jthread();
  }
  return {};
}

model::Result<nlohmann::json> ask_for_restore(const RestoreOptions& options, Access& access,
                                              const model::Node& node,
                                              const nlohmann::json& request,
                                              const ports::Deadline& deadline) {
  RestoreSteps steps(node.name, options.change.json);
  return agent::call(access.reach(), node, request, deadline,
                     [&](const nlohmann::json& progress) { steps.print(progress); });
}

model::Result<void> give_up(const RestoreOptions& options, Access& access, const model::Node& node,
                            const std::string& primary, const std::stop_token& stop) {
  print_step(options.change, "copying the data of " + primary + " to " + node.name);
  return model::without_value(ask_for_restore(
      options, access, node, {{"operation", "restore-give-up"}, {"primary", primary}},
      ports::Deadline(access.clock(), kClusterRestoreTimeout, stop)));
}

/// One restore of the whole cluster.
class WholeRestore {
 public:
  WholeRestore(const RestoreOptions& options, Access& access)
      : options_(options), access_(access), moment_(words_of(options)) {}

  [[nodiscard]] model::ExitCode run() {
    const auto reports = access_.poll(stop_.token());
    const auto& cluster = access_.cluster();
    if (const auto known = find_cluster(identifier_in(reports)); !known)
      return refuse({known.error()});
    stage_ = decide::remaining_stage(cluster, reports, moment_);
    Change change{.proposal = decide::propose_restore(cluster, reports, moment_, options_.node),
                  .question = "Restore " + cluster.name + " to " + moment_ + "?",
                  .make = [&] { return make(); },
                  .stop = stop_.token(),
                  .word = cluster.name};
    from_ = change.proposal.from;
    to_ = cluster.find(change.proposal.to);
    const auto lock = take_lock(options_, access_, reports, stop_.token(), change.proposal);
    if (change.proposal.allowed() && stage_ == Stage::prepare) add_plan(reports, change.proposal);
    if (change.proposal.allowed() && stage_ == Stage::tidy_up)
      moment_ = reports.at(to_->id)->going_back->moment;
    return confirm_and_apply(options_.change, change);
  }

 private:
  using Stage = decide::RestoreStage;

  [[nodiscard]] model::Result<nlohmann::json> ask_for_plan() {
    if (options_.undo)
      if (const auto found = find_abandoned_timeline(); !found)
        return std::unexpected(found.error());
    auto target = target_of(options_, access_, *to_, cluster_, stop_.token());
    if (!target) return target;
    request_ = *target;
    request_["operation"] = "restore-plan";
    request_["cluster"] = cluster_;
    request_["primary"] = options_.lost.empty() ? from_ : "";
    request_["moment"] = moment_;
    if (options_.undo) request_["timeline"] = timeline_;
    return order(request_, kRestorePromotionTimeout);
  }

  void add_plan(const model::Reports& reports, model::Proposal& proposal) {
    const auto plan = ask_for_plan();
    proposal.preconditions.push_back(decide::holds_if("restore.covered", plan));
    if (!plan) return;
    auto step = fmt::format("restore the backup {} ({}) and replay the WAL of timeline {}",
                            model::field<std::string>(*plan, "backup", ""),
                            report::human_bytes(model::field<std::uint64_t>(*plan, "bytes", 0)),
                            model::field(*plan, "timeline", 0));
    if (const auto* trial = decide::newest_trial(decide::gather(access_.cluster(), reports));
        trial != nullptr && trial->wrong.empty())
      step += fmt::format("; the last test restore took {} s", trial->seconds);
    proposal.steps.insert(proposal.steps.begin(), step);
  }

  [[nodiscard]] model::Result<void> find_cluster(const std::string& present) {
    cluster_ = options_.lost.empty() ? present : options_.lost;
    if (const auto may = may_be_given_up(present); !may) return may;
    if (cluster_ != kLastCluster) return {};
    model::Result<nlohmann::json> answer;
    for (const auto& node : access_.cluster().nodes) {
      answer = agent::call(access_.reach(), node, {{"operation", "clusters"}},
                           ports::Deadline(access_.clock(), kClusterListTimeout, stop_.token()));
      if (answer) break;
    }
    if (!answer) return std::unexpected(answer.error());
    const auto last = decide::made_before(clusters_in(*answer), present);
    if (!last) return std::unexpected(last.error());
    cluster_ = *last;
    return {};
  }

  [[nodiscard]] model::Result<void> may_be_given_up(const std::string& present) const {
    const auto identifier = model::parse_system_identifier(present);
    if (!identifier || decide::made_at(*identifier) >= options_.only_if_made_after) return {};
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "the cluster is in use, so its data was not replaced",
                     .hint = "to replace it anyway: pgmahout restore --latest --of last"});
  }

  [[nodiscard]] model::Result<void> find_abandoned_timeline() {
    const auto restores = ask_abandoned_timelines(access_, *to_, cluster_, stop_.token());
    if (!restores) return std::unexpected(restores.error());
    if (const auto& links = restores->links; !links.empty()) {
      const auto last = std::ranges::max(links, {}, &decide::AbandonedTimeline::at);
      timeline_ = std::to_string(last.timeline.number);
      cluster_ = last.cluster;
      return {};
    }
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "there is no restore to undo: neither the backups nor any node has a record of one",
        .hint = "see pgmahout history"});
  }

  [[nodiscard]] model::Result<nlohmann::json> order(const nlohmann::json& request,
                                                    ports::Duration time) {
    return ask_for_restore(options_, access_, *to_, request,
                           ports::Deadline(access_.clock(), time, stop_.token()));
  }

  [[nodiscard]] model::Result<void> prepare() {
    request_["operation"] = "restore-prepare";
    auto answer = order(request_, kClusterRestoreTimeout);
    if (answer) return ask_once_more(model::field<std::string>(*answer, "last_commit", ""));
    if (answer.error().hint.empty())
      answer.error().hint = "run it again, or cancel it: pgmahout restore --cancel";
    return std::unexpected(answer.error());
  }

  [[nodiscard]] model::Result<void> ask_once_more(const std::string& last_commit) {
    if (!last_commit.empty())
      print_step(options_.change, "the last restored commit is from " + last_commit);
    if (options_.change.yes) return {};
    const auto wanted =
        ask("The restored data is ready" +
                (last_commit.empty() ? "" : ", up to the commit of " + last_commit) + ". Make " +
                to_->name + " the primary with it? Everything written since will be discarded.",
            stop_.token());
    if (wanted) return {};
    if (from_.empty() || from_ == to_->name)
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::refused,
          .what = "cancelled, but the cluster has no primary now: " + to_->name +
                  " was the only node that could serve",
          .hint = "restore to another target; for the newest data: pgmahout restore --latest"});
    if (auto done = give_up(options_, access_, *to_, from_, stop_.token()); !done) return done;
    return wanted;
  }

  [[nodiscard]] model::Result<model::ChangeResult> make() {
    const auto begun = access_.clock().now();
    if (stage_ == Stage::prepare)
      if (auto done = prepare(); !done) return std::unexpected(done.error());
    auto led = order({{"operation", "restore-lead"}, {"from", from_}, {"moment", moment_}},
                     kRestorePromotionTimeout);
    if (!led && led.error().hint.empty())
      led.error().hint = "see pgmahout status; run it again to continue";
    if (!led) return std::unexpected(led.error());
    if (moment_ != words_of(options_))
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::incomplete,
          .what = "only the earlier, interrupted restore to " + moment_ + " was completed",
          .hint = "run this command again for the new target"});
    if (auto done = wait_for_standbys(); !done) return std::unexpected(done.error());
    return model::ChangeResult{.what = to_->name + " is primary, with the data of " + moment_,
                               .primary = to_->name,
                               .took_ms = access_.clock().since(begun).count()};
  }

  // Commits block until enough standbys stream. The nodes rejoin automatically, some by a full
  // copy.
  [[nodiscard]] model::Result<void> wait_for_standbys() {
    const auto& replication = access_.cluster().replication;
    const int needed =
        replication.synchronous == model::Synchronous::off ? 0 : replication.confirmations;
    print_step(options_.change, "waiting for the other nodes to follow the new primary");
    const auto enough = [&] {
      const auto reports = access_.poll(stop_.token());
      const auto evidence = decide::gather(access_.cluster(), reports);
      return std::ranges::count_if(access_.cluster().nodes, [&](const model::Node& node) {
               return evidence.streams(node);
             }) >= needed;
    };
    if (ports::wait_until(enough,
                          ports::Deadline(access_.clock(), kClusterRestoreTimeout, stop_.token()),
                          kStandbyPoll))
      return {};
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::incomplete,
                     .what = to_->name + " is primary, but too few standbys are streaming yet",
                     .hint = "they keep rejoining automatically: pgmahout status --watch"});
  }

  const RestoreOptions& options_;
  Access& access_;
  ports::SignalStop stop_;
  std::string moment_;
  std::string cluster_;   // system identifier of the cluster whose backups are used
  std::string timeline_;  // empty: the newest timeline
  std::string from_;
  Stage stage_ = Stage::prepare;
  nlohmann::json request_;  // the request that was planned
  const model::Node* to_ = nullptr;
};

model::ExitCode cancel(const RestoreOptions& options, Access& access) {
  const ports::SignalStop stop;
  const auto reports = access.poll(stop.token());
  const auto* node = decide::node_with_pending_restore(access.cluster(), reports);
  const auto* primary = decide::gather(access.cluster(), reports).primary;
  const std::string follows = primary == nullptr ? "" : primary->name;
  Change change{.proposal = decide::propose_restore_cancel(access.cluster(), reports),
                .question = "Copy the data of " + follows + " to " +
                            (node == nullptr ? "" : node->name) + "?",
                .make = [&]() -> model::Result<model::ChangeResult> {
                  if (auto done = give_up(options, access, *node, follows, stop.token()); !done)
                    return std::unexpected(done.error());
                  return model::ChangeResult{.what = node->name + " streams from " + follows,
                                             .primary = follows};
                },
                .stop = stop.token()};
  const auto lock = take_lock(options, access, reports, stop.token(), change.proposal);
  return confirm_and_apply(options.change, change);
}

}  // namespace

model::Result<Restores> ask_abandoned_timelines(Access& access, const model::Node& node,
                                                const std::string& cluster,
                                                const std::stop_token& stop) {
  constexpr ports::Duration kRestorePlanTimeout{400000};
  constexpr ports::Duration kAbandonedTimelinesTimeout{15000};
  const auto kept =
      agent::call(access.reach(), node, {{"operation", "given-up"}, {"cluster", cluster}},
                  ports::Deadline(access.clock(), kRestorePlanTimeout, stop));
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
  const auto restores = ask_abandoned_timelines(access, node, cluster, stop);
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
                      "previous cluster (default: this cluster)");
  auto* target = command->add_option_group("moment", "Recovery target");
  target->add_option("--to-time", options->time, "A time with its zone");
  target->add_option("--to-name", options->name, "A restore point created by pgmahout backup mark");
  target->add_option("--to-lsn", options->lsn, "A position in the WAL");
  target->add_flag("--latest", options->latest,
                   "The newest data in the backups (default with --aside)");
  target->require_option(0, 1);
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

model::ExitCode restore_whole(const RestoreOptions& options, Access& access) {
  if (options.cancel) return cancel(options, access);
  return WholeRestore(options, access).run();
}

}  // namespace pgmahout::cli
