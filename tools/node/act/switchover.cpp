#include "node/act/switchover.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "decide/failover_decision.hpp"
#include "decide/present_primary.hpp"
#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/entrance/held_clients.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "ports/process.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kSwitchoverQueryTimeout{1000};
// Each poll costs every server a session, just when clients are reconnecting.
constexpr ports::Duration kSwitchoverPoll{500};
constexpr ports::Duration kQuickCheckpoint{1000};
constexpr int kMostCheckpoints = 6;
constexpr ports::Duration kHandOverTimeout{60000};
// For the old primary to start as a standby and be attached.
constexpr ports::Duration kOldPrimaryRejoinTimeout{90000};

// Runs the steps and reports each of them.
class Switchover {
 public:
  Switchover(const Context& context, const model::Node& from, const OnStep& on_step)
      : context_(context), from_(from), on_step_(on_step) {}

  [[nodiscard]] model::Result<void> shorten_stop() const;
  [[nodiscard]] model::Result<model::NodeState> replace(const model::Node* to,
                                                        bool end_transactions) const;
  [[nodiscard]] model::Result<void> wait_until_all_stream(const model::Node& primary) const;

 private:
  [[nodiscard]] bool is_streaming(const model::Node& node, const model::Node& primary,
                                  const model::Observation& seen,
                                  const model::BackendViews& beliefs) const;
  [[nodiscard]] std::string missing_standbys(const model::Node& primary,
                                             const model::Observation& seen) const;
  void report_step(const std::string& step) const {
    context_.log.info("{}", step);
    on_step_(step);
  }

  const Context& context_;
  const model::Node& from_;
  const OnStep& on_step_;
  std::string manager_ = model::traits_of(context_.cluster).manager;
};

// Clients cannot write during the shutdown checkpoint, so checkpoint beforehand while they still
// can. A long checkpoint leaves enough dirty pages to be worth another, while they shrink.
model::Result<void> Switchover::shorten_stop() const {
  const auto& clock = context_.deadline.clock();
  auto last = ports::Duration::max();
  for (int round = 0; round < kMostCheckpoints; ++round) {
    const auto begun = clock.now();
    const auto done = checkpoint(context_, from_);
    if (!done)
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::refused,
          .what = from_.name + " cannot complete a checkpoint first: " + done.error().what,
          .node = from_.name,
          .hint = "nothing was changed; its shutdown would block writes for just as long: try "
                  "again under a lighter write load, and check its disk"});
    const auto before = std::exchange(last, clock.since(begun));
    if (last < kQuickCheckpoint || last + last / 4 > before) break;
  }
  report_step(from_.name + " has completed a checkpoint" +
              (last < kQuickCheckpoint
                   ? ""
                   : fmt::format(" in {} s: clients may wait as long for its last one",
                                 last.count() / 1000)));
  return {};
}

model::Result<model::NodeState> Switchover::replace(const model::Node* to,
                                                    bool end_transactions) const {
  const auto done = with_clients_held(context_, from_, end_transactions, [&] {
    if (context_.cluster.pooler.wanted) report_step("PgBouncer holds its clients back");
    return context_.manager.hand_over(within(context_, kHandOverTimeout), from_, to,
                                      [&](const std::string& step) { report_step(step); });
  });
  if (!done) return std::unexpected(done.error());
  const auto seen = poll_for_primary(context_, from_.id);
  const auto* found = decide::present_primary(seen, context_.cluster.replication, from_.id);
  if (found == nullptr)
    return std::unexpected(model::Error{.kind = model::ErrorKind::failed,
                                        .what = "no node replaced " + from_.name,
                                        .hint = "see pgmahout status"});
  report_step(found->name + " is primary");
  return *found;
}

bool Switchover::is_streaming(const model::Node& node, const model::Node& primary,
                              const model::Observation& seen,
                              const model::BackendViews& beliefs) const {
  // A delayed standby may be paused, and holds up no client.
  if (node.is_delayed() || !context_.cluster.receives_wal(node)) return true;
  const auto& server = seen.at(node.id).server;
  if (node.witness)
    return server && server->receiving &&
           server->timeline == seen.at(primary.id).server.value_or(model::ServerState{}).timeline;
  const auto backend = std::ranges::find(beliefs, node.id, &model::BackendView::id);
  if (backend == beliefs.end() || !backend->up) return false;
  if (node.id == primary.id) return backend->primary;
  return server && server->receiving && server->sender == primary.name;
}

std::string Switchover::missing_standbys(const model::Node& primary,
                                         const model::Observation& seen) const {
  const auto beliefs = context_.manager.members(context_);
  if (!beliefs) return manager_;
  for (const auto& node : context_.cluster.nodes)
    if (!is_streaming(node, primary, seen, *beliefs)) return node.name;
  return "";
}

model::Result<void> Switchover::wait_until_all_stream(const model::Node& primary) const {
  std::string missing;
  std::string successor;
  bool is_back = false;
  const auto is_decided = [&] {
    const auto seen = poll_servers(context_, kSwitchoverQueryTimeout);
    if (const auto* other = decide::present_primary(seen, context_.cluster.replication, primary.id))
      successor = other->name;
    is_back = seen.at(from_.id).server.value_or(model::ServerState{}).receiving;
    return !successor.empty() || (missing = missing_standbys(primary, seen)).empty();
  };
  // Once the old primary streams, it replays for ever: that is no progress of the others.
  const Context bounded = within(context_, kOldPrimaryRejoinTimeout);
  if (ports::wait_until([&] { return is_decided() || is_back; },
                        watching(bounded, from_, observe::ServerWork::recovery).deadline,
                        kSwitchoverPoll) &&
      successor.empty() && !missing.empty())
    std::ignore = ports::wait_until(is_decided, within(context_, kOldPrimaryRejoinTimeout).deadline,
                                    kSwitchoverPoll);
  if (!successor.empty())
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::incomplete,
        .what = primary.name + " was primary, but " + successor + " has replaced it since",
        .hint = "pgmahout history says why; then run it again"});
  if (missing.empty()) {
    report_step("all nodes stream from " + primary.name + ", and " + manager_ + " knows it");
    return {};
  }
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::incomplete,
      .what = primary.name + " is primary, but " + missing + " is not back in the cluster yet",
      .hint = "pgmahout-heal on that node keeps trying; see pgmahout status"});
}

model::Result<void> may_begin(const Context& context, const model::Node& from) {
  if (const auto view = context.manager.leadership(context);
      !view || !view->quorum || !view->leader)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "the " + model::traits_of(context.cluster).manager + " here does not lead a quorum",
        .hint = "run it again: another node may be the leader now"});
  if (is_paused(context))
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "automatic failover is paused",
                                        .hint = "run pgmahout resume first"});
  return decide::may_step_down(from.name, poll_for_primary(context), context.cluster.replication);
}

}  // namespace

model::Result<const model::Node*> switch_over(const Context& context, const model::Node& from,
                                              const model::Node* to, const OnStep& on_step,
                                              const SwitchoverWishes& wishes) {
  // Two users may ask at once, or a prompt may be answered hours later, and a second order would
  // move the primary again. The lock is held until the first switchover has finished.
  const auto alone =
      ports::lock_file(context.layout.postgres_home + "/.pgmahout-switchover.lock", "switchover");
  if (!alone) return std::unexpected(alone.error());
  if (const auto ready = may_begin(context, from); !ready) return std::unexpected(ready.error());
  const Switchover switchover(context, from, on_step);
  if (auto done = switchover.shorten_stop(); !done) return std::unexpected(done.error());
  // Check again: the checkpoints may have taken minutes.
  if (const auto ready = may_begin(context, from); !ready) return std::unexpected(ready.error());
  Journal journal(context, "switchover");
  journal.note({{"from", from.name}, {"to", to == nullptr ? "" : to->name}});
  const auto held = context.deadline.clock().now();
  const auto promoted = switchover.replace(to, wishes.end_transactions);
  if (!promoted) return std::unexpected(promoted.error());
  journal.note({{"began", promoted->server->timeline.number},
                {"asked_by", wishes.asked_by},
                {"gap_ms", context.deadline.clock().since(held).count()}});
  const auto& primary = context.cluster.at(promoted->id);
  if (auto done = switchover.wait_until_all_stream(primary); !done)
    return std::unexpected(done.error());
  return &primary;
}

}  // namespace pgmahout::act
