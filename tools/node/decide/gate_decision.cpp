#include "node/decide/gate_decision.hpp"

#include <algorithm>

#include "decide/present_primary.hpp"
#include "node/decide/went_back.hpp"

namespace pgmahout::decide {

namespace {

using model::NodeState;

bool has_answered(const NodeState& node) { return node.server || node.stopped; }

// The server that a node would be once it runs. Another cluster's data count as no data.
NodeState as_if_running(NodeState node, const model::SystemIdentifier& ours) {
  if (node.server && node.server->system_identifier != ours) {
    node.server.reset();
    node.stopped = model::StoppedServer{};
  } else if (node.stopped && node.stopped->has_data && node.stopped->system_identifier == ours) {
    // A stopped server must pass its own gate before it writes, so it counts as a standby.
    node.server = model::ServerState{
        .in_recovery = true, .timeline = node.stopped->timeline, .follows = node.stopped->follows};
  }
  return node;
}

/// The cluster as it would be with this server up as primary. A peer has a `server` if it holds
/// this cluster's data. A node that confirms nothing is no peer: no failover tells it anything.
class Gate {
 public:
  explicit Gate(const GateQuestion& question)
      : question_(question),
        replication_(question.replication),
        self_{.name = question.seen.at(question.self).name,
              .id = question.self,
              .server = model::ServerState{.timeline = question.history.timeline,
                                           .history = question.history}} {
    for (const auto& node : question.seen.nodes)
      if (node.id != question.self && node.confirms)
        peers_.nodes.push_back(as_if_running(node, question.system_identifier));
  }

  [[nodiscard]] GateDecision decide() const {
    if (const auto* survivor = survivor_in(peers_))
      return {GateAction::fence, survivor->name + " has gone on without it"};
    const auto is_newer = [&](const NodeState& peer) {
      return peer.server && peer.server->timeline > self_.server->timeline;
    };
    if (question_.is_survivor && count(is_newer) == 0)
      return {GateAction::open, "the other nodes were declared lost"};
    if (needs_word_of_witness())
      return {GateAction::wait,
              "the other server is fenced, and only the witness knows whether it has led"};
    if (auto reason = replaced_by(); !reason.empty()) return {GateAction::fence, std::move(reason)};
    if (auto reason = may_be_replaced(); !reason.empty())
      return {GateAction::wait, std::move(reason)};
    if (lacks_what_was_confirmed(self_, peers_, replication_))
      return {
          GateAction::fence,
          "it was promoted by hand, and lacks commits that another node's standbys acknowledged"};
    if (enough_answer()) return {GateAction::open, "no other node knows of a newer primary"};
    return {GateAction::wait,
            std::to_string(answers()) + " of " + std::to_string(peers_.nodes.size()) +
                " other nodes answer and have data: too few to know that none was promoted"};
  }

 private:
  template <typename Test>
  [[nodiscard]] int count(const Test& test) const {
    return static_cast<int>(std::ranges::count_if(peers_.nodes, test));
  }
  [[nodiscard]] int others() const { return static_cast<int>(peers_.nodes.size()); }

  [[nodiscard]] int wordless_witnesses() const {
    return count([](const NodeState& peer) { return peer.is_witness() && !peer.server; });
  }

  // A node without data knows of no promotion, not even its own. It counts only in a new cluster.
  [[nodiscard]] int answers() const {
    return count([&](const NodeState& peer) {
      return peer.server || (has_answered(peer) && !question_.has_led);
    });
  }

  // A stopped standby has missed any freeze. Without strict replication a failover may have gone on
  // without it, so its answer counts only if all nodes answer.
  [[nodiscard]] bool enough_answer() const {
    int informed = answers();
    if (informed < others() && !replication_.is_strict())
      informed -= count([](const NodeState& peer) { return peer.server && peer.stopped; });
    // No witness can be the successor, so an empty one must not keep the primary down.
    if (question_.released)
      return informed + (question_.has_led ? wordless_witnesses() : 0) == others();
    const bool is_synchronous = replication_.synchronous != model::Synchronous::off;
    return 2 * (informed + 1) > others() + 1 &&
           (!is_synchronous || informed >= replication_.confirmations);
  }

  // A fenced node acknowledges nothing more. It has acknowledged nothing on its timeline if too few
  // nodes can have followed it there. This node is one of those that did not.
  [[nodiscard]] bool may_have_acknowledged(const NodeState& newer) const {
    if (replication_.standbys_lost == model::StandbysLost::degrade) return true;
    if (!newer.stopped || !newer.stopped->fenced) return true;
    const int elsewhere = 1 + count([&](const NodeState& peer) {
                            return peer.server && peer.server->timeline < newer.server->timeline;
                          });
    return others() - elsewhere >= replication_.confirmations;
  }

  // If this node were fenced as well, no server would be left to promote.
  [[nodiscard]] bool needs_word_of_witness() const {
    return wordless_witnesses() > 0 && count([&](const NodeState& peer) {
                                         return peer.server && peer.stopped &&
                                                peer.stopped->fenced &&
                                                peer.server->timeline > self_.server->timeline;
                                       }) > 0;
  }

  // The evidence that another node has replaced this one, or empty.
  [[nodiscard]] std::string replaced_by() const {
    if (keeps_its_standbys(self_, peers_, replication_) && !question_.released) return "";
    const bool confirmed = was_confirmed_last(self_, peers_, replication_);
    for (const auto& peer : peers_.nodes) {
      if (peer.accepts_writes()) return peer.name + " is primary";
      if (!peer.server || peer.server->timeline <= self_.server->timeline) continue;
      if (confirmed && !may_have_acknowledged(peer)) continue;
      return peer.name + " is on timeline " + std::to_string(peer.server->timeline.number);
    }
    return "";
  }

  // The sign that a promotion may be under way, or may have happened out of sight; or empty.
  [[nodiscard]] std::string may_be_replaced() const {
    for (const auto& [name, timeline] : question_.still_starting)
      if (timeline > self_.server->timeline && !replication_.is_strict())
        return name + " is still starting, on timeline " + std::to_string(timeline.number) +
               ": it may be primary";
    for (const auto& peer : peers_.nodes) {
      if (!peer.server) continue;
      if (peer.server->promoting || (peer.server->frozen && peer.server->in_turn))
        return peer.name + " has stopped WAL receipt: a failover is at work";
      if (peer.server->frozen && answers() < others())
        return peer.name +
               " has stopped WAL receipt, and not every node answers: a failover may have promoted "
               "another";
    }
    for (const auto& peer : peers_.nodes)
      for (const auto& silent : peers_.nodes)
        if (peer.server && peer.server->follows == silent.name && !has_answered(silent))
          return peer.name + " follows " + silent.name +
                 ", which does not answer: it may be primary";
    return "";
  }

  const GateQuestion& question_;
  const model::Replication& replication_;
  NodeState self_;
  model::Observation peers_;
};

}  // namespace

GateDecision decide_gate(const GateQuestion& question) {
  if (question.fence) return {GateAction::stay, "it is fenced: " + *question.fence};
  if (question.as_standby) return {GateAction::open, "it starts in recovery"};
  if (question.end)
    if (auto reason =
            went_back(question.system_identifier, question.history, *question.end, question.seen);
        !reason.empty())
      return {GateAction::outdated, std::move(reason)};
  // The WAL of a starting server may show that a newer timeline is a promotion by hand.
  if (!question.starting.empty())
    return {GateAction::wait, question.starting + " is just starting, and has not answered yet"};
  return Gate(question).decide();
}

}  // namespace pgmahout::decide
