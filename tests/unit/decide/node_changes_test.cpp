#include <doctest/doctest.h>

#include <algorithm>

#include "controller/decide/changes/attach_proposal.hpp"
#include "controller/decide/changes/fence_proposal.hpp"
#include "controller/decide/changes/reload_proposal.hpp"
#include "controller/decide/changes/restart_proposal.hpp"
#include "reported.hpp"

using namespace pgmahout;

namespace {

bool lacks(const model::Proposal& proposal, const std::string& words) {
  return std::ranges::any_of(proposal.preconditions, [&](const auto& condition) {
    return !condition.holds && condition.what.contains(words) && !condition.evidence.empty() &&
           !condition.next.empty();
  });
}

model::Proposal hold_of(const Reported& reported, const std::string& name) {
  return decide::propose_fence(reported.cluster, reported.reports, name);
}

std::string beside(const Reported& reported, const std::string& name) {
  const auto* other = decide::primary_beside(reported.cluster, reported.reports, name);
  return other == nullptr ? "" : other->name;
}

model::Proposal let_go_of(const Reported& reported, const std::string& name) {
  return decide::propose_unfence(reported.cluster, reported.reports, name);
}

model::Proposal attach_of(const Reported& reported, const std::string& name) {
  return decide::propose_attach(reported.cluster, reported.reports, name);
}

model::Proposal restart_of(const Reported& reported, const std::vector<std::string>& names = {}) {
  return decide::propose_restart({reported.cluster, reported.reports, names});
}

std::vector<std::string> order_of(const Reported& reported, const std::vector<std::string>& names) {
  const auto order = decide::restart_order({reported.cluster, reported.reports, names});
  std::vector<std::string> standbys;
  for (const auto* node : order.standbys) standbys.push_back(node->name);
  if (order.primary != nullptr) standbys.push_back("last " + order.primary->name);
  return standbys;
}

}  // namespace

TEST_CASE("a standby may be held down as long as commits are confirmed") {
  Reported reported;
  CHECK(hold_of(reported, "n2").allowed());
  CHECK(hold_of(reported, "n2").nothing_to_do.empty());
  CHECK(lacks(hold_of(reported, "n0"), "is not the primary"));
  CHECK(lacks(hold_of(reported, "n7"), "n7 is a node"));
  reported.forget(1);
  CHECK(lacks(hold_of(reported, "n2"), "acknowledged without n2"));
  reported.cluster.replication.standbys_lost = model::StandbysLost::degrade;
  CHECK(hold_of(reported, "n2").allowed());
  reported.cluster.replication.standbys_lost = model::StandbysLost::block;
  reported.cluster.replication.synchronous = model::Synchronous::off;
  CHECK(hold_of(reported, "n2").allowed());
  reported.silence(2);
  CHECK(lacks(hold_of(reported, "n2"), "and answers"));
}

TEST_CASE("one of two writers may be fenced by hand") {
  Reported reported;
  reported.forget(1);
  reported.server(1).state = *observed::primary(1, observed::history(2, {{1, 900}})).server;
  // n2 follows n0 and has confirmed acknowledged commits.
  CHECK(hold_of(reported, "n1").allowed());
  CHECK(hold_of(reported, "n1").steps.back().ends_with("a standby of n0: it is kept there as WAL"));
  CHECK(beside(reported, "n1") == "n0");
  CHECK(lacks(hold_of(reported, "n0"), "may stay without n0"));
  CHECK(beside(reported, "n0").empty());
  reported.silence(2);
  for (const char* name : {"n0", "n1"}) CHECK(hold_of(reported, name).allowed());
  CHECK(hold_of(reported, "n0").steps.back().ends_with("a standby of n1: it is kept there as WAL"));
  CHECK(hold_of(reported, "n1").steps.back().contains("pgmahout clone n1 --replace"));
  reported.server(1).state.timeline = {1};
  reported.server(1).state.history = observed::history(1);
  CHECK(hold_of(reported, "n0").steps.back().contains("pgmahout clone n0 --replace"));
  reported.stop(1);
  CHECK(lacks(hold_of(reported, "n0"), "n0 is not the primary"));
  CHECK(beside(reported, "n0").empty());
}

TEST_CASE("a node of unknown role is not fenced while no other node is primary") {
  Reported reported;
  reported.cluster.replication.synchronous = model::Synchronous::off;
  reported.stop(0);
  reported.node(0).postmaster = true;
  CHECK(lacks(hold_of(reported, "n0"), "n0 is not the primary"));
  CHECK(hold_of(reported, "n1").allowed());
}

TEST_CASE("only a fence set by hand is lifted by hand") {
  Reported reported;
  CHECK(let_go_of(reported, "n2").nothing_to_do == "n2 is not fenced");
  reported.stop(2);
  reported.node(2).fence = model::Fence{.reason = "replaced"};
  CHECK(let_go_of(reported, "n2").nothing_to_do.contains("pgmahout rejoin n2"));
  reported.node(2).fence->held = true;
  CHECK(let_go_of(reported, "n2").nothing_to_do.empty());
  CHECK(let_go_of(reported, "n2").allowed());
  CHECK(hold_of(reported, "n2").nothing_to_do == "n2 is held down already");
  reported.node(2).postmaster = true;  // the stop was cut off
  CHECK(hold_of(reported, "n2").nothing_to_do.empty());
}

TEST_CASE("which nodes may be attached") {
  Reported reported;
  CHECK(lacks(attach_of(reported, "n7"), "n7 is a node"));
  CHECK(attach_of(reported, "n1").nothing_to_do == "n1 is attached already");
  reported.node(0).beliefs->at(1).up = false;
  CHECK(attach_of(reported, "n1").allowed());
  CHECK(attach_of(reported, "n1").nothing_to_do.empty());
  reported.forget(1);
  CHECK(lacks(attach_of(reported, "n1"), "streams from it"));
  reported.node(0).watchdog->quorum = false;
  CHECK(lacks(attach_of(reported, "n1"), "with a quorum"));
}

TEST_CASE("a restart goes from standby to standby, and to the primary last") {
  Reported reported;
  CHECK(restart_of(reported).allowed());
  CHECK(order_of(reported, {}) == std::vector<std::string>{"n1", "n2", "last n0"});
  CHECK(order_of(reported, {"n2"}) == std::vector<std::string>{"n2"});
  CHECK(restart_of(reported, {"n2"}).to.empty());
  CHECK(restart_of(reported).to == "n1");
  CHECK(restart_of(reported).steps.back() == "make n1 primary, which restarts n0 as a standby");
}

TEST_CASE("a node that an earlier restart left stopped is started first") {
  Reported reported;
  reported.stop(2);
  reported.forget(2);
  CHECK(restart_of(reported).allowed());
  CHECK(order_of(reported, {}) == std::vector<std::string>{"n2", "n1", "last n0"});
  CHECK(lacks(restart_of(reported, {"n1"}), "every other node streams"));
}

TEST_CASE("a standby that does not stream is restarted when it is named") {
  Reported reported;
  reported.forget(2);
  reported.server(2).state.receiving = false;
  CHECK(restart_of(reported, {"n2"}).allowed());
  CHECK(restart_of(reported, {"n1", "n2"}).allowed());
  CHECK(order_of(reported, {"n1", "n2"}) == std::vector<std::string>{"n2", "n1"});
  CHECK(lacks(restart_of(reported, {"n1"}), "every other node streams"));
  CHECK(lacks(restart_of(reported), "every other node streams"));
}

TEST_CASE("a primary without a successor is not restarted") {
  Reported reported;
  for (const int id : {1, 2}) {
    reported.stop(id);
    reported.forget(id);
  }
  CHECK(lacks(restart_of(reported), "a standby can be promoted"));
  CHECK(restart_of(reported, {"n1", "n2"}).allowed());
}

TEST_CASE("each failed precondition prevents a restart") {
  const auto broken = [](auto&& breaking, const std::string& words) {
    Reported reported;
    breaking(reported);
    CHECK_MESSAGE(lacks(restart_of(reported), words), words);
  };
  CHECK(lacks(restart_of({}, {"n7", "n1"}), "every name"));
  broken([](auto& reported) { reported.silence(2); }, "every node answers");
  broken([](auto& reported) { reported.stop(0); }, "exactly one node is primary");
  broken([](auto& reported) { reported.forget(2); }, "every other node streams");
  broken([](auto& reported) { reported.node(2).fence = model::Fence{}; }, "fenced");
  broken([](auto& reported) { reported.node(2).units.clear(); }, "run on every node");
  broken([](auto& reported) { reported.server(1).state.in_turn = true; }, "no failover");
  broken([](auto& reported) { reported.node(0).watchdog->quorum = false; }, "with a quorum");
  broken([](auto& reported) { reported.node(1).pause = model::Pause{}; }, "failover is on");
  Reported paused;
  paused.node(1).pause = model::Pause{};
  CHECK(restart_of(paused, {"n1"}).allowed());
}

TEST_CASE("files are read again where PostgreSQL runs") {
  Reported reported;
  const auto reload = [&](const std::vector<std::string>& names) {
    return decide::propose_reload(reported.cluster, reported.reports, names);
  };
  CHECK(reload({}).allowed());
  CHECK(reload({}).steps.front().ends_with("n0, n1 and n2"));
  CHECK(lacks(reload({"n7"}), "n7 is a node"));
  reported.stop(1);
  CHECK(lacks(reload({}), "PostgreSQL runs on n1"));
  CHECK(reload({"n2"}).allowed());
}
