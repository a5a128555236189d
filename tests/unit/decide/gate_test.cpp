#include <doctest/doctest.h>

#include "decide/observed.hpp"
#include "node/decide/gate_decision.hpp"
#include "node/decide/isolation.hpp"

using namespace pgmahout;
using decide::GateAction;

namespace {

model::NodeState peer(std::uint32_t timeline) {
  return observed::standby(0, 0, observed::history(timeline));
}

model::NodeState bare_peer() { return {.stopped = model::StoppedServer{}}; }

// Node n0 wants to start on timeline 2. The peers become n1, n2 ...; the rest is silent.
decide::GateQuestion gate_with(const std::vector<model::NodeState>& peers, int nodes = 3) {
  decide::GateQuestion question{.replication = {.synchronous = model::Synchronous::off},
                                .history = observed::history(2)};
  for (int id = 0; id < nodes; ++id) {
    auto& node = question.seen.nodes.emplace_back(observed::silent(id));
    if (id == 0 || id > std::ssize(peers)) continue;
    node.server = peers[static_cast<std::size_t>(id - 1)].server;
    node.stopped = peers[static_cast<std::size_t>(id - 1)].stopped;
  }
  return question;
}

GateAction asked(const std::vector<model::NodeState>& peers, int nodes = 3) {
  return decide::decide_gate(gate_with(peers, nodes)).action;
}

}  // namespace

TEST_CASE("a fenced node stays down, also as a standby") {
  const auto decision = decide::decide_gate({.fence = "why", .as_standby = true});
  CHECK(decision.action == GateAction::stay);
  CHECK(decision.reason.find("why") != std::string::npos);
}

TEST_CASE("a standby starts without asking") {
  CHECK(decide::decide_gate({.as_standby = true}).action == GateAction::open);
}

TEST_CASE("a primary needs a majority that knows of no newer one") {
  CHECK(asked({}) == GateAction::wait);
  CHECK(asked({peer(2)}) == GateAction::open);
  CHECK(asked({peer(1)}) == GateAction::open);
  CHECK(asked({peer(2)}, 4) == GateAction::wait);
  CHECK(asked({peer(2), peer(2)}, 5) == GateAction::open);
  CHECK(asked({peer(2)}, 2) == GateAction::open);
  CHECK(asked({}, 1) == GateAction::open);
}

TEST_CASE("the gate waits for an unreachable node that a standby follows") {
  auto follower = peer(2);
  follower.server->follows = "n2";
  CHECK(asked({follower}) == GateAction::wait);
  CHECK(asked({follower, peer(2)}) == GateAction::open);
  CHECK(asked({follower, peer(3)}) == GateAction::fence);
}

TEST_CASE("a released node needs an answer from every other node") {
  const auto released = [](const std::vector<model::NodeState>& peers) {
    auto question = gate_with(peers);
    question.released = true;
    return decide::decide_gate(question).action;
  };
  CHECK(released({peer(2)}) == GateAction::wait);
  CHECK(released({peer(2), peer(1)}) == GateAction::open);
  CHECK(released({peer(2), peer(3)}) == GateAction::fence);
}

TEST_CASE("a primary needs as many answers as standbys confirm a commit") {
  const auto with = [](int confirmations) {
    auto question = gate_with({peer(2), peer(2)}, 5);
    question.replication = {.confirmations = confirmations};
    return decide::decide_gate(question).action;
  };
  CHECK(with(2) == GateAction::open);
  CHECK(with(3) == GateAction::wait);
}

TEST_CASE("one node that knows of a promotion is enough for a fence") {
  CHECK(asked({peer(2), peer(3)}) == GateAction::fence);
  CHECK(asked({peer(3)}, 5) == GateAction::fence);
  CHECK(asked({observed::primary(1, observed::history(2))}) == GateAction::fence);
}

TEST_CASE("the gate waits for a failover that holds its lock") {
  auto frozen = peer(2);
  frozen.server->frozen = true;
  frozen.server->in_turn = true;
  CHECK(asked({frozen, peer(2)}) == GateAction::wait);
}

TEST_CASE("beside a standby that was left frozen the gate needs every answer") {
  auto frozen = peer(2);
  frozen.server->frozen = true;
  CHECK(asked({frozen, peer(2)}) == GateAction::open);
  CHECK(asked({frozen}) == GateAction::wait);
}

TEST_CASE("a node without this cluster's data counts only in a new cluster") {
  auto foreign = observed::primary(1, observed::history(9));
  foreign.server->system_identifier = {1};
  for (const auto& other : {bare_peer(), foreign}) {
    auto question = gate_with({other});
    CHECK(decide::decide_gate(question).action == GateAction::open);
    question.has_led = true;
    CHECK(decide::decide_gate(question).action == GateAction::wait);
  }
}

TEST_CASE("a primary may be replaced only without a quorum and without enough standbys") {
  constexpr model::Replication kRequired{};
  constexpr model::Replication kProvesNothing{.durability = model::Durability::preferred};
  const auto replaced = [](bool quorum, int heard, const model::Replication& replication) {
    return decide::may_be_replaced({quorum, heard, 2}, replication);
  };
  CHECK_FALSE(replaced(true, 0, kRequired));
  CHECK(replaced(false, 0, kRequired));
  CHECK_FALSE(replaced(false, 1, kRequired));
  CHECK(replaced(false, 1, kProvesNothing));
  CHECK_FALSE(replaced(false, 2, kProvesNothing));
  CHECK(replaced(false, 1, {.confirmations = 2}));
}

TEST_CASE("a successor needs the quorum unless enough standbys are left to it") {
  const auto needs = [](const std::vector<model::NodeState>& standbys, int nodes,
                        const model::Replication& replication) {
    return decide::successor_needs_quorum(gate_with(standbys, nodes).seen, replication);
  };
  CHECK_FALSE(needs({peer(2), peer(2)}, 3, {}));
  CHECK(needs({peer(2)}, 3, {}));
  CHECK(needs({peer(2), peer(2)}, 3, {.durability = model::Durability::preferred}));
  CHECK_FALSE(needs({peer(2), peer(2), peer(2)}, 5, {.confirmations = 2}));
  CHECK(needs({peer(2), peer(2)}, 5, {.confirmations = 2}));
}
