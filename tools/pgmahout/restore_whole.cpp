#include <fmt/format.h>

#include <algorithm>

#include "agent/restore_turn.hpp"
#include "change.hpp"
#include "commands.hpp"
#include "decide/backup/lost.hpp"
#include "decide/go_back_change.hpp"
#include "decide/status/evidence.hpp"
#include "decide/status/findings.hpp"
#include "model/moment.hpp"
#include "ports/signal_stop.hpp"
#include "report/copy_progress.hpp"
#include "restore.hpp"

namespace pgmahout::cli {

namespace {

// A restore may need a full copy.
constexpr std::chrono::hours kToBringBack{24};
constexpr ports::Duration kToLead{600000};
constexpr ports::Duration kToTakeTurn{20000};
constexpr ports::Duration kToAskForClusters{60000};
constexpr ports::Duration kBetweenLooksForStandbys{300};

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
std::jthread take_turn(const RestoreOptions& options, Access& access, const model::Reports& reports,
                       const std::stop_token& stop, model::Proposal& proposal) {
  if (options.change.dry_run || !proposal.allowed()) return {};
  for (const auto& node : access.cluster().nodes) {
    if (!reports.nodes.at(static_cast<std::size_t>(node.id))) continue;
    auto turn = agent::take_restore_lock(access.reach(), node,
                                         ports::Deadline(access.clock(), kToTakeTurn, stop));
    proposal.preconditions.push_back(model::holds_if(turn, "no other restore is running"));
    return turn ? *std::move(turn) : std::jthread();
  }
  return {};
}

model::Result<nlohmann::json> ask_for_restore(const RestoreOptions& options, Access& access,
                                              const model::Node& node,
                                              const nlohmann::json& request,
                                              const ports::Deadline& deadline) {
  RestoreSteps steps(node.name, options.change.json);
  return agent::call(access.reach(), node, request, deadline,
                     [&](const nlohmann::json& progress) { steps.tell(progress); });
}

model::Result<void> give_up(const RestoreOptions& options, Access& access, const model::Node& node,
                            const std::string& primary, const std::stop_token& stop) {
  print_step(options.change, "copying the data of " + primary + " to " + node.name);
  const auto done = ask_for_restore(options, access, node,
                                    {{"operation", "restore-give-up"}, {"primary", primary}},
                                    ports::Deadline(access.clock(), kToBringBack, stop));
  if (!done) return std::unexpected(done.error());
  return {};
}

/// One restore of the whole cluster.
class WholeRestore {
 public:
  WholeRestore(const RestoreOptions& options, Access& access)
      : options_(options), access_(access), moment_(words_of(options)) {}

  [[nodiscard]] model::ExitCode run() {
    const auto reports = access_.look(stop_.token());
    const auto& cluster = access_.cluster();
    if (const auto known = find_cluster(identifier_in(reports)); !known)
      return refuse({known.error()});
    stage_ = decide::left_to_do(cluster, reports, moment_);
    Change change{.proposal = decide::propose_to_go_back(cluster, reports, moment_, options_.node),
                  .question = "Restore " + cluster.name + " to " + moment_ + "?",
                  .make = [&] { return make(); },
                  .stop = stop_.token(),
                  .word = cluster.name};
    from_ = change.proposal.from;
    to_ = cluster.find(change.proposal.to);
    const auto turn = take_turn(options_, access_, reports, stop_.token(), change.proposal);
    if (change.proposal.allowed() && stage_ == Stage::prepare) add_plan(reports, change.proposal);
    if (change.proposal.allowed() && stage_ == Stage::tidy_up)
      moment_ = reports.nodes.at(static_cast<std::size_t>(to_->id))->going_back->moment;
    return confirm_and_apply(options_.change, change);
  }

 private:
  using Stage = decide::GoingBackStage;

  [[nodiscard]] model::Result<nlohmann::json> ask_for_plan() {
    if (options_.undo)
      if (const auto found = find_what_was_left(); !found) return std::unexpected(found.error());
    auto target = target_of(options_, access_, *to_, cluster_, stop_.token());
    if (!target) return target;
    request_ = *target;
    request_["operation"] = "restore-plan";
    request_["cluster"] = cluster_;
    request_["primary"] = options_.lost.empty() ? from_ : "";
    request_["moment"] = moment_;
    if (options_.undo) request_["timeline"] = timeline_;
    return order(request_, kToLead);
  }

  void add_plan(const model::Reports& reports, model::Proposal& proposal) {
    const auto plan = ask_for_plan();
    proposal.preconditions.push_back(model::holds_if(plan, "the backups reach that moment"));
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
                           ports::Deadline(access_.clock(), kToAskForClusters, stop_.token()));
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

  [[nodiscard]] model::Result<void> find_what_was_left() {
    const auto restores = ask_abandoned_timelines(access_, *to_, cluster_, stop_.token());
    if (!restores) return std::unexpected(restores.error());
    if (const auto& ways = restores->ways; !ways.empty()) {
      const auto last = std::ranges::max(ways, {}, &decide::AbandonedTimeline::at);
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
    auto answer = order(request_, kToBringBack);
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
    auto led =
        order({{"operation", "restore-lead"}, {"from", from_}, {"moment", moment_}}, kToLead);
    if (!led && led.error().hint.empty())
      led.error().hint = "see pgmahout status; run it again to continue";
    if (!led) return std::unexpected(led.error());
    if (moment_ != words_of(options_))
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::incomplete,
          .what = "only the earlier, interrupted restore to " + moment_ + " was completed",
          .hint = "run this command again for the new target"});
    if (auto done = wait_for_standbys(); !done) return std::unexpected(done.error());
    return model::ChangeResult{
        .what = to_->name + " is primary, with the data of " + moment_,
        .primary = to_->name,
        .took_ms =
            std::chrono::duration_cast<ports::Duration>(access_.clock().now() - begun).count()};
  }

  // Commits block until enough standbys stream. The nodes rejoin automatically, some by a full
  // copy.
  [[nodiscard]] model::Result<void> wait_for_standbys() {
    const auto& replication = access_.cluster().replication;
    const int needed =
        replication.synchronous == model::Synchronous::off ? 0 : replication.confirmations;
    print_step(options_.change, "waiting for the other nodes to follow the new primary");
    const auto enough = [&] {
      const auto reports = access_.look(stop_.token());
      const auto evidence = decide::gather(access_.cluster(), reports);
      return std::ranges::count_if(access_.cluster().nodes, [&](const model::Node& node) {
               return evidence.streams(node);
             }) >= needed;
    };
    if (ports::wait_until(enough, ports::Deadline(access_.clock(), kToBringBack, stop_.token()),
                          kBetweenLooksForStandbys))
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
  const auto reports = access.look(stop.token());
  const auto* node = decide::node_with_pending_restore(access.cluster(), reports);
  const auto* primary = decide::gather(access.cluster(), reports).primary;
  const std::string follows = primary == nullptr ? "" : primary->name;
  Change change{.proposal = decide::propose_to_stay(access.cluster(), reports),
                .question = "Copy the data of " + follows + " to " +
                            (node == nullptr ? "" : node->name) + "?",
                .make = [&]() -> model::Result<model::ChangeResult> {
                  if (auto done = give_up(options, access, *node, follows, stop.token()); !done)
                    return std::unexpected(done.error());
                  return model::ChangeResult{.what = node->name + " streams from " + follows,
                                             .primary = follows};
                },
                .stop = stop.token()};
  const auto turn = take_turn(options, access, reports, stop.token(), change.proposal);
  return confirm_and_apply(options.change, change);
}

}  // namespace

model::ExitCode restore_whole(const RestoreOptions& options, Access& access) {
  if (options.cancel) return cancel(options, access);
  return WholeRestore(options, access).run();
}

}  // namespace pgmahout::cli
