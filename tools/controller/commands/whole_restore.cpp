#include <fmt/format.h>

#include <algorithm>

#include "commands.hpp"
#include "controller/agent/ask_repository.hpp"
#include "controller/agent/restore_lock.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/restore_proposal.hpp"
#include "controller/report/copy_progress.hpp"
#include "decide/status/evidence.hpp"
#include "decide/status/findings.hpp"
#include "model/moment.hpp"
#include "model/stored_password.hpp"
#include "observe/backup_json.hpp"
#include "ports/salt.hpp"
#include "ports/signal_stop.hpp"
#include "render/saslprep.hpp"
#include "restore_command.hpp"

namespace pgmahout::cli {

namespace {

// A restore may need a full copy.
constexpr std::chrono::hours kClusterRestoreTimeout{24};
constexpr ports::Duration kRestorePromotionTimeout{600000};
constexpr std::chrono::hours kRestorePlanTimeout{2};  // it may read a day of WAL
constexpr ports::Duration kRestoreLockTimeout{20000};
constexpr ports::Duration kStandbyPoll{300};

std::string words_of(const RestoreOptions& options) {
  const std::string of = options.original.empty() ? "" : " of " + options.original;
  if (options.undo) return "the moment before it went back";
  if (!options.name.empty()) return "\"" + options.name + "\"" + of;
  if (!options.lsn.empty()) return options.lsn + " in the WAL" + of;
  if (options.time.empty()) return "the last moment that the backups" + of + " have";
  auto words = model::moment_in_words(model::parse_moment(options.time).value_or(0));
  return words.insert(words.size() - 1, model::fraction_in(options.time)) + of;
}

// Verifiers, so that no password leaves this machine.
nlohmann::json verifiers_of(const model::Cluster& cluster) {
  auto verifiers = nlohmann::json::object();
  for (const auto& user : cluster.postgresql.users)
    if (!user.password.empty() || !user.password_hash.empty())
      verifiers[user.name] =
          (user.password.empty()
               ? user.password_hash
               : model::scram_verifier(render::saslprep(user.password), ports::new_salt()))
              .reveal();
  return verifiers;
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
  return model::without_value(
      ask_for_restore(options, access, node, to_wire(agent::GiveUpRequest{primary}),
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
    stage_ = decide::remaining_stage(cluster, reports, moment_);
    Change change{
        .proposal = decide::propose_restore(cluster, reports, moment_, options_.node),
        .question = "Restore " + cluster.name + " to " + moment_ + "?",
        .make = [&] { return access_.alone("restore", stop_.token(), [&] { return make(); }); },
        .stop = stop_.token(),
        .word = cluster.name};
    auto& proposal = change.proposal;
    if (!options_.original.empty()) {
      proposal.command = "copy";
      change.question = "Replace the data of " + cluster.name + " with " + moment_ + "?";
    }
    if (const auto evidence = decide::gather(cluster, reports); evidence.primary != nullptr)
      foresee_restarts(access_, evidence, {}, stop_.token(), proposal);
    from_ = proposal.from;
    to_ = cluster.find(proposal.to);
    if (options_.undo)
      proposal.preconditions.push_back(decide::nothing_else_to_undo(cluster, reports, moment_));
    const auto lock = take_lock(options_, access_, reports, stop_.token(), proposal);
    if (proposal.allowed() && stage_ == Stage::prepare) {
      look_at_present(reports);
      if (const auto known = find_cluster(); !known) return refuse({known.error()});
      add_plan(reports, proposal);
    }
    if (proposal.allowed() && stage_ == Stage::tidy_up)
      moment_ = reports.at(to_->id)->going_back->moment;
    return confirm_and_apply(options_.change, change);
  }

 private:
  using Stage = decide::RestoreStage;

  // Without a primary, the newest commits may be on the nodes' disks only.
  void look_at_present(const model::Reports& reports) {
    present_.may_be_lost = options_.allow_data_loss;
    const auto& cluster = access_.cluster();
    if (from_.empty()) {
      print_step(options_.change, "no node is primary: saving the last WAL of the nodes");
      saved_ = agent::save_last_wal(
          access_.reach(), cluster, reports,
          ports::Deadline(access_.clock(), kClusterRestoreTimeout, stop_.token()));
      if (saved_.newest) present_cluster_ = to_string(saved_.newest->end.cluster);
      return;
    }
    const auto& primary = *cluster.find(from_);
    if (const auto& server = reports.at(primary.id)->server)
      present_cluster_ = to_string(server->state.system_identifier);
    const auto contents =
        ask_for_restore(options_, access_, primary, {{"operation", "contents"}},
                        ports::Deadline(access_.clock(), kRestorePromotionTimeout, stop_.token()));
    present_.is_empty = contents && model::field(*contents, "empty", false);
    present_.is_copy = contents && model::field(*contents, "copy", false);
  }

  [[nodiscard]] model::Result<void> find_cluster() {
    if (options_.only_if_empty && !present_.is_empty)
      return std::unexpected(
          model::Error{.kind = model::ErrorKind::refused,
                       .what = "the cluster is in use, so its data was not replaced",
                       .hint = "to replace it anyway: pgmahout restore --latest --of last"});
    const auto chosen = cluster_of(
        options_, access_, options_.original.empty() ? present_cluster_ : "", stop_.token());
    if (!chosen) return std::unexpected(chosen.error());
    cluster_ = chosen->empty() ? present_cluster_ : *chosen;
    return {};
  }

  [[nodiscard]] model::Result<agent::PlanAnswer> ask_for_plan() {
    if (options_.undo)
      if (const auto found = find_abandoned_timeline(); !found)
        return std::unexpected(found.error());
    auto target = target_of(options_, access_, *to_, cluster_, stop_.token());
    if (!target) return std::unexpected(target.error());
    request_ = {*target, options_.source};
    request_.cluster = cluster_;
    request_.primary = from_;
    request_.moment = moment_;
    if (undone_) request_.timeline = std::to_string(undone_->timeline.number);
    if (saved_.newest) request_.replaced = observe::wal_end_to_json(saved_.newest->end);
    return agent::from_wire<agent::PlanAnswer>(order(to_wire(request_), kRestorePlanTimeout));
  }

  [[nodiscard]] std::string obstacle_to_undo(const agent::PlanAnswer& plan) const {
    auto found = plan.no_undo;
    // Another node may have saved the same WAL.
    if (saved_.failure.empty() || (found.empty() && saved_.newest)) return found;
    return saved_.failure + (found.empty() ? "" : "; " + found);
  }

  void add_plan(const model::Reports& reports, model::Proposal& proposal) {
    const auto plan = ask_for_plan();
    proposal.preconditions.push_back(decide::holds_if("restore.covered", plan));
    if (!plan) return;
    present_.no_undo = obstacle_to_undo(*plan);
    decide::judge_present_data(present_, proposal);
    auto step = fmt::format(
        "restore the backup {} ({}){} and replay the WAL of timeline {}", plan->backup,
        report::human_bytes(plan->bytes),
        cluster_ == present_cluster_ || cluster_.empty() ? "" : " of the cluster " + cluster_,
        plan->timeline);
    if (const auto* test_restore =
            decide::newest_test_restore(decide::gather(access_.cluster(), reports));
        test_restore != nullptr && test_restore->wrong.empty())
      step += fmt::format("; the last test restore took {} s", test_restore->seconds);
    proposal.steps.insert(proposal.steps.begin(), step);
    request_.marked = plan->marked.value_or(request_.marked);
    for (const auto& remark : remarks()) proposal.steps.insert(proposal.steps.begin(), remark);
  }

  [[nodiscard]] std::vector<std::string> remarks() const {
    std::vector<std::string> all;
    if (request_.by == "name" && request_.marked.empty())
      all.emplace_back("look for that restore point during replay: no node has a record of it");
    if (saved_.newest && present_.no_undo.empty() && saved_.newest->end.position.lsn.bytes != 0)
      all.push_back("keep the newest WAL, that of " + saved_.newest->node +
                    ": the backups now have it up to " +
                    to_string(saved_.newest->end.position.lsn));
    if (undone_) {
      const auto age =
          std::chrono::system_clock::to_time_t(access_.clock().wall_time()) - undone_->at;
      all.push_back(fmt::format(
          "undo the restore of {}, and with it the writes of the last {}",
          model::moment_in_words(undone_->at),
          report::human_time(static_cast<std::uint64_t>(std::max<std::int64_t>(age, 0)))));
    }
    return all;
  }

  [[nodiscard]] model::Result<void> find_abandoned_timeline() {
    const auto restores = ask_abandoned_timelines(options_, access_, *to_, cluster_, stop_.token());
    if (!restores) return std::unexpected(restores.error());
    if (const auto& links = restores->links; !links.empty()) {
      undone_ = std::ranges::max(links, {}, &decide::AbandonedTimeline::at);
      cluster_ = undone_->cluster;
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
    request_.verifiers = verifiers_of(access_.cluster());
    request_.may_lose =
        options_.allow_data_loss || !present_.no_undo.empty() || !options_.original.empty();
    auto answer = agent::from_wire<agent::RestoredAnswer>(
        order(to_wire(agent::PrepareRequest{request_}), kClusterRestoreTimeout));
    if (answer) return ask_once_more(answer->last_commit);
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
    auto led = order(to_wire(agent::LeadRequest{.from = from_, .moment = moment_}),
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
               return access_.cluster().confirms(node) && evidence.streams(node);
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
  std::string cluster_;          // system identifier of the cluster whose backups are used
  std::string present_cluster_;  // that of the data to be replaced; empty: unknown
  decide::PresentData present_;
  agent::SavedWal saved_;
  std::optional<decide::AbandonedTimeline> undone_;  // by --undo
  std::string from_;
  Stage stage_ = Stage::prepare;
  agent::PlanRequest request_;  // the request that was planned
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

model::ExitCode restore_whole(const RestoreOptions& options, Access& access) {
  if (options.cancel) return cancel(options, access);
  return WholeRestore(options, access).run();
}

}  // namespace pgmahout::cli
