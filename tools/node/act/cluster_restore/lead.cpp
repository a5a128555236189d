#include "node/act/cluster_restore/lead.hpp"

#include <algorithm>
#include <vector>

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/former_clusters.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/cluster_restore/prepare.hpp"
#include "node/act/failover/failover_record.hpp"
#include "node/act/failover/start_as_primary.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act::cluster_restore {

namespace {

constexpr const char* kReason = "the cluster goes back to ";
constexpr ports::Duration kRequestTimeout{10000};
constexpr ports::Duration kWhole{900000};
constexpr ports::Duration kStopTimeout{70000};
constexpr ports::Duration kLastWalTimeout{120000};
constexpr ports::Duration kStartTimeout{120000};

/// One switch to the restored data, and the state needed to undo it on failure.
class Lead {
 public:
  Lead(const Context& context, const model::Node* from, const model::PendingRestore& data,
       const OnStep& on_step)
      : context_(context),
        from_(from),
        on_step_(on_step),
        moment_(data.moment),
        left_(data),
        journal_(context, "failover"),
        began_(context.deadline.clock().now()) {}

  [[nodiscard]] model::Result<void> go() {
    auto done = stop_others();
    if (done) done = name_abandoned_timeline();
    if (done) done = context_.manager.forget_leaders(context_);
    if (done) done = start_and_promote();
    if (!leads_) {
      put_back();
      return done;
    }
    const auto ended = end();
    return done ? ended : done;
  }

  /// Completes a run that was interrupted after the promotion.
  [[nodiscard]] model::Result<void> tidy_up() {
    if (auto done = settle(); !done) return done;
    if (auto done = pause_all(); !done) return done;
    return end();
  }

  /// Pauses first, because the answer shows whether an existing pause is ours.
  void end_own_pauses() {
    if (const auto done = pause_all(); !done) context_.log.warn("{}", to_string(done.error()));
    resume_all();
  }

 private:
  // The record is removed last: it shows the next command that work remains.
  [[nodiscard]] model::Result<void> end() const {
    write_record();
    resume_all();
    const auto own = data_identifier(context_);
    if (own && !left_.of.empty() && left_.of != to_string(*own))
      if (auto done = note_former_cluster(context_, left_.of); !done) return done;
    return forget_prepared(context_);
  }

  [[nodiscard]] model::Result<nlohmann::json> order(const model::Node& node,
                                                    const nlohmann::json& request,
                                                    ports::Duration time) const {
    return ask_agent(within(context_, time), node, request);
  }

  // The primary comes first, so that the standbys receive all of its WAL.
  [[nodiscard]] std::vector<const model::Node*> others() const {
    auto nodes = peers(context_);
    std::ranges::stable_partition(nodes, [&](const model::Node* node) { return node == from_; });
    return nodes;
  }

  // No failover may promote a node meanwhile. An existing pause of ours comes from an interrupted
  // run, and ends with this run.
  [[nodiscard]] model::Result<void> pause_all() {
    const auto here = pause(context_, model::kByRestore, kReason + moment_);
    if (!here) return std::unexpected(here.error());
    paused_here_ = is_paused_by(context_, model::kByRestore);
    for (const auto* node : others()) {
      const auto paused =
          pause_at(within(context_, kRequestTimeout), *node, model::kByRestore, kReason + moment_);
      if (!paused && may_be_left_out(*node, paused.error())) {
        on_step_(node->name + " does not answer, and is left out");
        left_out_.push_back(node);
        continue;
      }
      if (!paused) return std::unexpected(paused.error());
      if (*paused) paused_.push_back(node);
    }
    return {};
  }

  // An unreachable standby cannot become primary without a majority of the nodes.
  [[nodiscard]] bool may_be_left_out(const model::Node& node, const model::Error& error) const {
    return error.kind == model::ErrorKind::no_answer && (from_ != nullptr || leads_) &&
           &node != from_ && 2 * (left_out_.size() + 1) < context_.cluster.nodes.size();
  }

  [[nodiscard]] model::Result<void> stop_others() {
    if (auto done = pause_all(); !done) return done;
    for (const auto* node : others()) {
      if (std::ranges::contains(left_out_, node)) continue;
      on_step_("stopping " + node->name);
      stopped_.push_back(node);
      const auto fenced = order(*node,
                                {{"operation", "fence"},
                                 {"mode", "orderly"},
                                 {"reason", kReason + moment_},
                                 {"for", journal_.id()},
                                 {"gives_way", true}},
                                kStopTimeout);
      if (!fenced) return std::unexpected(fenced.error());
      const auto end = outcome_from_json(*fenced).end;
      if (end || node == from_)
        if (auto done = keep_last_wal(*node, !end); !done) return done;
      if (end)
        if (auto done = note_timeline_of(*node, end->timeline); !done) return done;
    }
    return {};
  }

  // An undo needs it.
  [[nodiscard]] model::Result<void> keep_last_wal(const model::Node& node, bool is_unclean) const {
    const nlohmann::json request{
        {"operation", "last-wal"}, {"unclean", is_unclean}, {"may_lose", left_.may_lose}};
    return model::without_value(order(node, request, kLastWalTimeout));
  }

  // Only a primary that stopped in order reports an end position.
  [[nodiscard]] model::Result<void> note_timeline_of(const model::Node& node,
                                                     model::Timeline timeline) {
    const auto seen = order(node, {{"operation", "observe"}}, kRequestTimeout);
    if (!seen) return std::unexpected(seen.error());
    left_.left = timeline.number;
    left_.of = model::field<std::string>(*seen, "system_identifier", "");
    return note_prepared(context_, left_);
  }

  [[nodiscard]] model::Result<void> name_abandoned_timeline() const {
    if (left_.left == 0) return {};
    const auto now = std::chrono::system_clock::to_time_t(context_.deadline.clock().wall_time());
    // The old primary may have written in this very second.
    return note_given_up(context_,
                         {{.at = now + 1, .timeline = {left_.left}, .cluster = left_.of}});
  }

  [[nodiscard]] model::Result<void> start_and_promote() {
    on_step_("starting with the restored data");
    may_run_ = true;
    if (auto done = unfence(context_); !done) return done;
    const auto tell = [&] {
      on_step_("promoting it");
      return model::Result<void>{};
    };
    return start_as_primary(context_, {.before = tell, .after = [&] { return settle(); }});
  }

  [[nodiscard]] model::Result<void> settle() {
    leads_ = true;
    auto history = settle_here(context_);
    if (history) history_ = *history;
    return model::without_value(history);
  }

  // If this node cannot be stopped, the others stay down, to avoid two primaries.
  [[nodiscard]] bool is_down_again() const {
    if (!may_run_) return true;
    const auto stopped = fence(within(context_, kStopTimeout),
                               {.reason = "it could not become primary with the restored data",
                                .operation = journal_.id(),
                                .held = true},
                               ports::StopMode::immediate);
    if (!stopped) context_.log.error("the cluster stays down: {}", to_string(stopped.error()));
    return stopped.has_value();
  }

  void put_back() {
    if (!is_down_again()) return;
    for (const auto* node : stopped_) {
      const auto lifted =
          order(*node, {{"operation", "unfence"}, {"for", journal_.id()}}, kRequestTimeout);
      const auto started = lifted ? order(*node, {{"operation", "start"}}, kStartTimeout) : lifted;
      if (!started) context_.log.error("{} stays down: {}", node->name, to_string(started.error()));
    }
    resume_all();
  }

  void resume_all() const {
    if (paused_here_)
      if (const auto done = resume(context_); !done)
        context_.log.error("this node stays paused: {}", to_string(done.error()));
    for (const auto* node : paused_)
      if (const auto done = order(*node, {{"operation", "resume"}}, kRequestTimeout); !done)
        context_.log.error("{} stays paused: {}", node->name, to_string(done.error()));
  }

  void write_record() const {
    auto line = to_json(FailoverRecord{
        .from = from_ == nullptr ? "" : from_->name,
        .to = context_.self.name,
        .why = std::string(model::kWentBackTo) + moment_ +
               (left_.last_commit.empty() ? "" : " (last commit " + left_.last_commit + ")"),
        .verdict = {.loss = model::Loss::certain,
                    .reason = std::string("later writes were given up on purpose") +
                              (left_.may_lose ? "" : ", and remain in the backups")},
        .history = history_,
        .began = began_,
        .ended = context_.deadline.clock().now()});
    if (left_.left != 0) {
      line["gave_up"] = left_.left;
      line["gave_up_of"] = left_.of;
    }
    journal_.note(line);
    on_step_(context_.self.name + " is primary");
  }

  const Context& context_;
  const model::Node* from_;
  const OnStep& on_step_;
  std::string moment_;
  model::PendingRestore left_;  // the timeline that the cluster abandons
  Journal journal_;
  ports::TimePoint began_;
  bool paused_here_ = false;
  bool may_run_ = false;  // this node's server may have been started
  bool leads_ = false;    // this node has been promoted
  std::vector<const model::Node*> paused_;
  std::vector<const model::Node*> left_out_;
  std::vector<const model::Node*> stopped_;
  std::optional<model::TimelineHistory> history_;
};

// A failover during the restore would have taken the timeline number of the restored data. A
// primary that has come back has commits that the plan knew nothing of.
model::Result<void> check_no_promotion(const Context& context, const model::Node* from) {
  const model::Error promoted{
      .kind = model::ErrorKind::refused,
      .what = "another node was promoted while the data were being restored",
      .node = context.self.name,
      .hint = "run the restore again: it is quick now"};
  if (from == nullptr || from == &context.self) {
    if (!poll_servers(context).has_writer()) return {};
    return std::unexpected(promoted);
  }
  const auto primary = ask_server(context, *from, kRequestTimeout);
  if (!primary) return std::unexpected(primary.error());
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  if (!primary->in_recovery && (primary->timeline < control->timeline() ||
                                primary->system_identifier != control->system_identifier))
    return {};
  return std::unexpected(promoted);
}

bool leads_already(const Context& context) {
  if (!context.server.postmaster()) return false;
  const auto server = observe::ask_server(context.sql, local_superuser(context),
                                          context.deadline.within(kRequestTimeout));
  return server && !server->in_recovery;
}

}  // namespace

// Continues even if the calling command exits: stopping halfway would leave the cluster down.
model::Result<void> lead(const Context& asked, const model::Node* from, const std::string& moment,
                         const OnStep& on_step) {
  const Context context = uninterrupted(asked, kWhole);
  const auto data = prepared(context);
  if (!data && leads_already(context))
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "it is primary, and no restore is open here: an earlier run may have finished it",
        .node = context.self.name,
        .hint = "pgmahout history shows that"});
  if (!data || !data->ready || (!moment.empty() && data->moment != moment))
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "the data of that moment are not ready here",
                                        .node = context.self.name,
                                        .hint = "run the restore again"});
  Lead change(context, from == &context.self ? nullptr : from, *data, on_step);
  if (leads_already(context)) return change.tidy_up();
  if (auto done = check_no_promotion(context, from); !done) return done;
  return change.go();
}

void end_pauses(const Context& context, const model::Node& primary) {
  const auto standing = read_pause(context);
  if (!standing || !*standing) return;
  const OnStep silent = [](const std::string&) {};
  Lead(context, &primary, {.moment = "where it was"}, silent).end_own_pauses();
}

}  // namespace pgmahout::act::cluster_restore
