#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "controller/decide/changes/failover_proposal.hpp"
#include "controller/decide/changes/pause_proposal.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/rejoin_proposal.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "decide/failover_decision.hpp"
#include "reported.hpp"

using namespace pgmahout;

namespace {

model::Proposal switchover_of(const Reported& reported, const std::string& to = "") {
  return decide::propose_switchover(
      {.cluster = reported.cluster, .reports = reported.reports, .to = to});
}

model::Proposal failover_of(const Reported& reported, const std::string& to = "",
                            bool lossy = false) {
  return decide::propose_failover({.cluster = reported.cluster,
                                   .reports = reported.reports,
                                   .to = to,
                                   .allow_data_loss = lossy});
}

// The failed preconditions. Each must have evidence and a next step.
std::vector<std::string> missing(const model::Proposal& proposal) {
  std::vector<std::string> odd;
  for (const auto& condition : proposal.preconditions) {
    CHECK(condition.holds == condition.evidence.empty());
    CHECK(condition.holds == condition.next.empty());
    if (!condition.holds) odd.push_back(condition.what);
  }
  return odd;
}

bool is_missing(const model::Proposal& proposal, const std::string& words) {
  return std::ranges::any_of(missing(proposal),
                             [&](const auto& what) { return what.contains(words); });
}

std::string way_out(const model::Proposal& proposal, const std::string& what) {
  const auto found = std::ranges::find(proposal.preconditions, what, &model::Precondition::what);
  return found == proposal.preconditions.end() ? "" : found->next;
}

// The primary is gone, and its standbys report that they followed it.
Reported without_primary() {
  Reported reported;
  reported.stop(0);
  for (const int id : {1, 2}) reported.server(id).state.receiving = false;
  return reported;
}

}  // namespace

TEST_CASE("a healthy cluster allows a switchover") {
  const auto proposal = switchover_of({});
  CHECK(missing(proposal).empty());
  CHECK(proposal.from == "n0");
  CHECK(proposal.to == "n1");
  CHECK(switchover_of({}, "n2").to == "n2");
  CHECK(switchover_of({}, "n2").allowed());
}

TEST_CASE("the standby that a switchover promotes by default") {
  Reported reported;
  reported.server(0).standbys.front().sync_state = "async";
  CHECK(switchover_of(reported).to == "n2");
  reported.server(0).standbys.back().sync_state = "async";
  reported.server(0).standbys.front().lag_bytes = 10;
  CHECK(switchover_of(reported).to == "n1");
  reported.server(0).standbys.front().lag_bytes = 1 << 24;
  CHECK(switchover_of(reported).to == "n2");
  reported.server(0).standbys.back().state = "catchup";
  CHECK(switchover_of(reported).to == "n1");
}

TEST_CASE("no standby is named, and none can be promoted") {
  Reported reported;
  for (const int id : {1, 2}) reported.forget(id);
  CHECK(is_missing(switchover_of(reported), "a standby can be promoted"));
}

TEST_CASE("a node is away: neither command sends to the other") {
  Reported reported;
  reported.silence(2);
  CHECK(way_out(switchover_of(reported), "every node answers").contains("stop PostgreSQL there"));
  CHECK(way_out(failover_of(reported), "nobody is primary").contains("stop PostgreSQL on n0"));
}

TEST_CASE("there is nothing to switch over") {
  const auto proposal = switchover_of({}, "n0");
  CHECK(proposal.nothing_to_do == "n0 is primary already");
}

TEST_CASE("a switchover to a node that the cluster does not have") {
  CHECK(is_missing(switchover_of({}, "n7"), "n7 is a node"));
}

TEST_CASE("a node can be named with any Pgpool-II") {
  Reported reported;
  reported.cluster.pgpool.version = {4, 2, 9};
  CHECK(switchover_of(reported, "n2").allowed());
}

TEST_CASE("each failed precondition prevents a switchover") {
  const auto broken = [](auto&& breaking, const std::string& words) {
    Reported reported;
    breaking(reported);
    CHECK_MESSAGE(is_missing(switchover_of(reported, "n1"), words), words);
  };
  broken([](auto& reported) { reported.silence(2); }, "every node answers");
  broken([](auto& reported) { reported.stop(0); }, "exactly one node is primary");
  broken([](auto& reported) { reported.forget(2); }, "every other node streams");
  broken([](auto& reported) { reported.node(2).fence = model::Fence{}; }, "fenced");
  broken([](auto& reported) { reported.node(2).units.clear(); }, "run on every node");
  broken([](auto& reported) { reported.node(0).watchdog->quorum = false; }, "with a quorum");
  broken([](auto& reported) { reported.node(0).watchdog->leader = false; }, "with a quorum");
  broken([](auto& reported) { reported.node(0).beliefs->at(2).up = false; },
         "knows the role of every node");
  broken([](auto& reported) { reported.node(0).beliefs->at(2).primary = true; },
         "knows the role of every node");
  broken([](auto& reported) { reported.node(1).pause = model::Pause{}; }, "failover is on");
  broken([](auto& reported) { reported.server(1).state.in_turn = true; }, "no failover");
  broken([](auto& reported) { reported.server(1).state.promoting = true; }, "no failover");
  broken([](auto& reported) { reported.server(1).state.frozen = true; }, "no failover");
  broken([](auto& reported) { reported.node(0).beliefs = std::unexpected(model::Error{}); },
         "knows the role of every node");
  broken([](auto& reported) { reported.server(0).standbys.front().lag_bytes = 1 << 30; },
         "close behind");
  broken([](auto& reported) { reported.server(1).replay_paused = true; }, "close behind");
}

TEST_CASE("only the confirmed switchover is made") {
  const auto again = [](const Reported& reported, const std::string& from, const std::string& to) {
    const model::Proposal agreed{.from = from, .to = to};
    return decide::propose_switchover(
        {.cluster = reported.cluster, .reports = reported.reports, .agreed = &agreed});
  };
  CHECK(missing(again({}, "n0", "n1")).empty());
  CHECK(again({}, "n0", "n2").to == "n2");
  CHECK(again({}, "n0", "n2").allowed());
  CHECK(is_missing(again({}, "n2", "n1"), "n1 replaces n2 as primary, as confirmed earlier"));
  CHECK(is_missing(again({}, "n1", "n0"), "as confirmed earlier"));
  CHECK(again({}, "n1", "n0").nothing_to_do.empty());
}

TEST_CASE("the node that steps down must still be primary, with no failover in progress") {
  using namespace observed;
  const auto why_not = [](const std::string& from, const model::Observation& seen) {
    const auto ready = decide::may_step_down(from, seen, {});
    if (!ready) CHECK(ready.error().kind == model::ErrorKind::refused);
    return ready ? "" : ready.error().what;
  };
  model::Observation seen{{primary(0), standby(1, 900), standby(2, 900)}};
  CHECK(why_not("n0", seen).empty());
  CHECK(why_not("n1", seen) == "n1 is not primary any more, n0 is");
  for (auto part : {&model::ServerState::in_turn, &model::ServerState::promoting,
                    &model::ServerState::frozen}) {
    auto busy = seen;
    (*busy.nodes[2].server).*part = true;
    CHECK(why_not("n0", busy) == "a failover is in progress: n2 is involved");
  }
  seen.nodes[0] = silent(0);
  CHECK(why_not("n0", seen) ==
        "n0 is not primary any more, and the cluster has no primary right now");
}

TEST_CASE("a failover by hand when the primary is gone") {
  const auto proposal = failover_of(without_primary());
  CHECK(missing(proposal).empty());
  CHECK(proposal.from == "n0");
  CHECK(failover_of(without_primary(), "n2").allowed());
  CHECK(is_missing(failover_of(without_primary(), "n0"), "n0 is a standby"));
}

TEST_CASE("a working primary is not failed over") {
  CHECK(is_missing(failover_of({}), "nobody is primary"));
}

TEST_CASE("a failover by hand that may lose something") {
  auto reported = without_primary();
  reported.silence(2);
  CHECK(is_missing(failover_of(reported), "can be proven"));
  CHECK(failover_of(reported, "", true).allowed());
  reported.cluster.replication.durability = model::Durability::preferred;
  CHECK(failover_of(reported).allowed());
}

TEST_CASE("no failover by hand in the smaller part of a network") {
  auto reported = without_primary();
  reported.silence(0);
  reported.silence(2);
  CHECK(is_missing(failover_of(reported, "", true), "smaller part"));
  CHECK_FALSE(is_missing(failover_of(reported), "smaller part"));
}

TEST_CASE("the lost primary is unknown") {
  auto reported = without_primary();
  reported.silence(2);
  reported.server(1).state.follows.clear();
  CHECK(is_missing(failover_of(reported, "", true), "the lost primary is known"));
}

TEST_CASE("another failover is at work") {
  auto reported = without_primary();
  reported.server(2).state.in_turn = true;
  CHECK(is_missing(failover_of(reported), "no other failover"));
}

TEST_CASE("which nodes may rejoin") {
  Reported reported;
  CHECK(decide::propose_rejoin(reported.cluster, reported.reports, "n1")
            .nothing_to_do.contains("already"));
  CHECK(decide::propose_rejoin(reported.cluster, reported.reports, "n0").nothing_to_do ==
        "n0 is the primary");
  CHECK(
      is_missing(decide::propose_rejoin(reported.cluster, reported.reports, "n7"), "n7 is a node"));
  reported.stop(2);
  reported.forget(2);
  const auto proposal = decide::propose_rejoin(reported.cluster, reported.reports, "n2");
  CHECK(proposal.allowed());
  CHECK(proposal.nothing_to_do.empty());
  CHECK(proposal.to == "n2");
  reported.silence(2);
  CHECK(
      is_missing(decide::propose_rejoin(reported.cluster, reported.reports, "n2"), "and answers"));
  reported.stop(0);
  CHECK(is_missing(decide::propose_rejoin(reported.cluster, reported.reports, "n1"),
                   "exactly one node"));
}

TEST_CASE("pause and resume change only the nodes that need it") {
  Reported reported;
  CHECK(decide::propose_pause(reported.cluster, reported.reports, false).nothing_to_do ==
        "automatic failover is not paused");
  for (int id = 0; id < 3; ++id) reported.node(id).pause = model::Pause{.reason = "a new switch"};
  CHECK_FALSE(
      decide::propose_pause(reported.cluster, reported.reports, true).nothing_to_do.empty());
  reported.node(1).pause.reset();
  const auto proposal = decide::propose_pause(reported.cluster, reported.reports, true);
  CHECK(proposal.nothing_to_do.empty());
  CHECK(proposal.steps.front().ends_with(": n1"));
}

TEST_CASE("the evidence of a precondition is a whole sentence") {
  Reported reported;
  const auto fenced = [&] {
    return decide::no_node_is_fenced(decide::gather(reported.cluster, reported.reports)).evidence;
  };
  reported.node(1).fence = model::Fence{};
  CHECK(fenced() == "n1 is fenced");
  reported.node(2).fence = model::Fence{};
  CHECK(fenced() == "n1 and n2 are fenced");
}

TEST_CASE("the leader must be able to stop and start every node") {
  const Reported reported;
  const auto& leader = reported.cluster.nodes.front();
  using Ways = std::vector<model::Link>;
  CHECK(decide::controls_all_nodes(leader, Ways{}).holds);
  CHECK(decide::controls_all_nodes(leader, Ways{{.to = "n1", .by = "ssh"}}).holds);
  // Nobody is stopped by SQL.
  CHECK(
      decide::controls_all_nodes(leader, Ways{{.to = "n1", .by = "sql", .obstacle = "no"}}).holds);
  const auto closed = decide::controls_all_nodes(
      leader, Ways{{.to = "n0", .by = "ssh"}, {.to = "n1", .by = "ssh", .obstacle = "no key"}});
  CHECK_FALSE(closed.holds);
  CHECK(closed.evidence == "it fails on n1: no key");
  CHECK_FALSE(closed.next.empty());
  CHECK_FALSE(
      decide::controls_all_nodes(leader, std::unexpected(model::Error{.what = "silent"})).holds);
  CHECK(decide::holds_if<void>("node.controllable", {}).holds);
  const auto cannot =
      decide::holds_if<void>("node.controllable", std::unexpected(model::Error{.what = "no room"}));
  CHECK_FALSE(cannot.holds);
  CHECK(cannot.evidence == "no room");
  CHECK_FALSE(cannot.next.empty());
}

TEST_CASE("every precondition has its own id, a next step and only known placeholders") {
  std::set<std::string_view> ids;
  for (const auto& rule : decide::kPreconditionRules) {
    CAPTURE(rule.id);
    CHECK(ids.insert(rule.id).second);
    const auto failed = decide::holds_unless(decide::PreconditionId(rule.id), "no");
    CHECK(failed.id == rule.id);
    CHECK_FALSE(failed.next.empty());
    CHECK_FALSE((failed.what + failed.next).contains('{'));
  }
}

TEST_CASE("a name that looks like a placeholder stays as the user typed it") {
  CHECK(is_missing(switchover_of({}, "{other}"), "{other} is a node of the cluster"));
}

TEST_CASE("an error without a text still fails its precondition") {
  CHECK_FALSE(decide::holds_if<void>("restore.alone", std::unexpected(model::Error{})).holds);
}

TEST_CASE("a standby without a position is not reported as 0 bytes behind") {
  Reported reported;
  reported.server(0).standbys.front().lag_bytes.reset();
  const auto near = switchover_of(reported, "n1").preconditions.back();
  CHECK(near.id == "candidate.near");
  CHECK(near.evidence == "n1 has not reported its position yet");
}

TEST_CASE("a switchover passes over a standby that no port would lead to") {
  Reported reported;
  reported.node(1).troubles = {{.topic = model::kHandoverTrouble, .what = "shut in"}};
  CHECK(switchover_of(reported).to == "n2");
  CHECK(is_missing(switchover_of(reported, "n1"), "clients would reach it"));
}
