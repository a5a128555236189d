#include "node/act/guard/gate.hpp"

#include <optional>

#include "decide/present_primary.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/standby_limits.hpp"
#include "node/act/guard/time_travel.hpp"
#include "node/act/journal.hpp"
#include "node/act/local_wal.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/troubles.hpp"
#include "node/decide/gate_decision.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPeerQueryTimeout{1500};
constexpr ports::Duration kGatePoll{500};
// Longer than a standby with complete WAL needs. Other standbys come up only beside a primary.
constexpr ports::Duration kStartingPeerWait{10000};

// No failover promotes sooner than this after the gate has seen its standbys unfrozen.
constexpr ports::Duration kDecisionLifetime{2000};

bool is_starting(const model::NodeState& node) {
  return !node.stopped && node.silence && ports::is_starting(*node.silence);
}

// Asks the server, and the agent if the server does not run. A server that starts between the two
// questions answers neither, so it is asked again. The agent's login needs no password, so it also
// stands in for a server that rejects us.
model::NodeState ask_peer(const Context& context, const model::Node& node) {
  auto state = poll_server(context, node, kPeerQueryTimeout);
  if (state.rejects)
    if (auto told = ask_through_agent(context, node, 2 * kPeerQueryTimeout); told.server)
      return told;
  if (observe::refuses_connections(state)) {
    state.stopped = ask_stopped_server(context, node, 2 * kPeerQueryTimeout);
    if (state.stopped) return state;
    state = poll_server(context, node, kPeerQueryTimeout);
  }
  if (state.silence && !is_starting(state))
    state.stopped = ask_stopped_server(context, node, 2 * kPeerQueryTimeout);
  return state;
}

// A node may be promoted while the gate waits for the slowest answer. So the nodes that answered
// are asked a second time.
void ask_peers(const Context& context, decide::GateQuestion& question) {
  const auto ask_all = [&](const std::vector<const model::Node*>& nodes) {
    return ports::at_once(context.runner, nodes,
                          [&](const model::Node* node) { return ask_peer(context, *node); });
  };
  std::vector<const model::Node*> answering;
  for (const auto& peer : ask_all(peers(context)))
    if (peer.server || peer.stopped || is_starting(peer))
      answering.push_back(context.cluster.find(peer.name));
  question.seen = {};
  for (const auto& node : context.cluster.nodes)
    question.seen.nodes.push_back(model::unobserved(context.cluster, node));
  question.starting.clear();
  for (const auto& peer : ask_all(answering)) {
    question.seen.nodes.at(static_cast<std::size_t>(peer.id)) = peer;
    if (is_starting(peer) && peer.confirms) question.starting = peer.name;
  }
}

// Recovery from a crash can take much longer than the gate waits for just any server.
void ask_slow_starters(const Context& context, decide::GateQuestion& question) {
  question.starting.clear();
  question.still_starting.clear();
  for (const auto& peer : question.seen.nodes)
    if (is_starting(peer) && peer.confirms)
      question.still_starting[peer.name] =
          ask_timeline(context, *context.cluster.find(peer.name), 2 * kPeerQueryTimeout);
}

// A server without a primary record and without standby.signal would come up as primary too. It is
// new, or it died right after its promotion.
model::Result<decide::GateQuestion> local_facts(const Context& context,
                                                const model::ControlData& control) {
  decide::GateQuestion question{.self = context.self.id,
                                .replication = context.cluster.replication,
                                .system_identifier = control.system_identifier};
  const auto fence = read_fence(context);
  if (!fence) return std::unexpected(fence.error());
  question.released = *fence && (*fence)->released;
  if (*fence && (*fence)->keeps_down()) question.fence = (*fence)->reason;
  const auto record = read_primary_record(context);
  if (!record) return std::unexpected(record.error());
  const bool armed =
      *record && decide::was_primary(**record, control, context.server.is_fresh_copy());
  question.as_standby = context.server.has_standby_signal() && !armed;
  question.has_led = armed;
  question.is_survivor = is_survivor(context);
  question.history = local_history(
      context, std::max(control.timeline(), armed ? (*record)->timeline : model::Timeline{}));
  if (!question.as_standby && !question.fence)
    question.end = local_wal_end(context, control, question.history);
  return question;
}

model::Error closed(const Context& context, const decide::GateDecision& decision) {
  const bool waits = decision.action == decide::GateAction::wait;
  return {.kind = waits ? model::ErrorKind::no_answer : model::ErrorKind::refused,
          .what = "PostgreSQL may not start: " + decision.reason,
          .node = context.self.name,
          .hint = waits ? "it is tried again; bring another node back"
                        : "the guard makes it a standby of the present primary; by hand: "
                          "pgmahout clone " +
                              context.self.name + " --replace"};
}

// A failover may fence this node while the gate asks the others. The fence writes its record and
// then standby.signal. The gate removes the signal and then reads the record, so one of them holds.
model::Result<void> open_gate(const Context& context, const decide::GateQuestion& question) {
  const bool as_primary = !question.as_standby && context.server.has_standby_signal();
  if (as_primary)
    if (auto done = context.server.set_standby_signal(false); !done) return done;
  const auto lifted = lift_answered_fence(context);
  if (lifted && *lifted) return {};
  if (as_primary)
    if (auto done = context.server.set_standby_signal(true); !done) return done;
  if (!lifted) return std::unexpected(lifted.error());
  const auto fence = read_fence(context);
  const std::string reason = fence && *fence ? ": " + (*fence)->reason : "";
  return std::unexpected(
      closed(context, {decide::GateAction::stay, "it was fenced meanwhile" + reason}));
}

model::Result<void> fence_for(const Context& context, const std::string& reason) {
  const Journal journal(context, "gate");
  journal.note({{"fenced", reason}});
  return model::without_value(
      fence(context, {.reason = reason, .operation = journal.id()}, ports::StopMode::immediate));
}

decide::GateDecision await_decision(const Context& context, decide::GateQuestion& question) {
  decide::GateDecision decision;
  const auto patience = context.deadline.within(kStartingPeerWait);
  const auto settled = [&] {
    if (!question.fence && !question.as_standby) ask_peers(context, question);
    if (patience.over()) ask_slow_starters(context, question);
    decision = decide::decide_gate(question);
    context.log.info("gate: {}", decision.reason);
    if (decision.action != decide::GateAction::wait) return true;
    note_trouble(context, model::kStartTrouble, closed(context, decision));
    return false;
  };
  (void)ports::wait_until(settled, context.deadline, kGatePoll);
  return decision;
}

}  // namespace

model::Result<void> pass_gate(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  auto question = local_facts(context, *control);
  if (!question) return std::unexpected(question.error());
  auto decision = await_decision(context, *question);
  if (decision.action == decide::GateAction::open) {
    const auto decided = context.deadline.clock().now();
    keep_standby_limits(context, *control, question->as_standby);
    if (auto done = open_gate(context, *question); !done) return done;
    end_trouble(context, model::kStartTrouble);
    if (question->as_standby || context.deadline.clock().since(decided) < kDecisionLifetime)
      return {};
    // The disk has hung meanwhile, and another node may have been promoted.
    decision = await_decision(context, *question);
    if (decision.action == decide::GateAction::open) return {};
    if (auto done = context.server.set_standby_signal(true); !done) return done;
  }
  if (decision.action == decide::GateAction::fence)
    if (auto done = fence_for(context, decision.reason); !done) return done;
  if (decision.action == decide::GateAction::outdated)
    if (auto done = fence_as_outdated(context, decision.reason); !done) return done;
  return std::unexpected(closed(context, decision));
}

}  // namespace pgmahout::act
