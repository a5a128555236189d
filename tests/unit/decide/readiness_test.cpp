#include <doctest/doctest.h>

#include "controller/decide/changes/alone_proposal.hpp"
#include "controller/decide/changes/left_behind.hpp"
#include "decide/status/status.hpp"
#include "reported.hpp"

using namespace pgmahout;

namespace {

model::Readiness readiness_of(const Reported& reported) {
  return decide::judge_status(reported.cluster, reported.reports).readiness;
}

model::Proposal change_to_n1(const Reported& reported, bool is_orderly, bool allow_slot_loss) {
  model::Proposal proposal{.to = "n1"};
  const auto evidence = decide::gather(reported.cluster, reported.reports);
  decide::name_what_stays({.evidence = evidence,
                           .unlogged = std::vector<std::string>{"shop: cache"},
                           .is_orderly = is_orderly,
                           .allow_slot_loss = allow_slot_loss,
                           .allow_unlogged_loss = true},
                          proposal);
  return proposal;
}

}  // namespace

TEST_CASE("a healthy cluster would fail over, and its primary would come back") {
  CHECK(readiness_of({}).no_failover.empty());
  CHECK(readiness_of({}).no_rejoin.empty());
}

TEST_CASE("each obstacle to a failover is named as its cause") {
  Reported reported;
  std::string cause;
  SUBCASE("paused") {
    reported.node(2).pause = model::Pause{};
    cause = "paused";
  }
  SUBCASE("a standby is gone") {
    reported.silence(2);
    cause = "n2 does not answer";
  }
  SUBCASE("its disk hangs") {
    reported.node(1).troubles = {{.topic = model::kDiskTrouble, .what = "no end"}};
    cause = "n1: no end";
  }
  SUBCASE("its disk is full") {
    reported.node(1).troubles = {{.topic = model::kFullTrouble, .what = "no room"}};
    cause = "n1: no room";
  }
  SUBCASE("the standbys do not reach each other") {
    for (const auto& [from, to] : {std::pair{1, "n2"}, std::pair{2, "n1"}})
      for (const char* by : {"ssh", "sql"})
        reported.node(from).links.push_back(
            {.to = to, .by = by, .obstacle = "dark", .silent = true});
    cause = "dark";
  }
  SUBCASE("it cannot reload") {
    reported.server(1).config_errors = {"a.conf:3: syntax error"};
    cause = "a.conf:3";
  }
  SUBCASE("a login is broken") {
    reported.node(0).troubles = {{.topic = model::kLoginsTrouble, .what = "locked"}};
    cause = "locked";
  }
  SUBCASE("clients cannot write, and none has come") {
    reported.node(0).troubles = {{.topic = model::kServerTrouble, .what = "commits wait"}};
    cause = "clients cannot write";
  }
  SUBCASE("no port would lead to any standby") {
    reported.node(1).troubles =
        reported.node(2).troubles = {{.topic = model::kHandoverTrouble, .what = "shut in"}};
    cause = "shut in";
  }
  SUBCASE("it cannot vote") {
    reported.node(1).watchdog = std::unexpected(model::Error{});
    cause = "no quorum";
  }
  CHECK(readiness_of(reported).no_failover.contains(cause));
}

TEST_CASE("each obstacle to the old primary's return is named, and the failover still works") {
  Reported reported;
  std::string cause;
  SUBCASE("by hand") {
    reported.cluster.rejoin = model::Rejoin::manual;
    cause = "manual";
  }
  SUBCASE("a stray file") {
    reported.node(1).troubles = {{.topic = model::kFilesTrouble, .what = "/data/x"}};
    cause = "/data/x";
  }
  SUBCASE("it would not start") {
    reported.server(0).config_errors = {"a.conf:3: syntax error"};
    cause = "a.conf:3";
  }
  CHECK(readiness_of(reported).no_rejoin.contains(cause));
  CHECK(readiness_of(reported).no_failover.empty());
}

TEST_CASE("status shows why a rejoin fails, and the advice that came with it") {
  Reported reported;
  reported.stop(1);
  reported.forget(1);
  reported.node(1).fence = model::Fence{.reason = "replaced"};
  reported.node(1).troubles = {
      {.topic = model::kRejoinTrouble, .what = "no room", .next = "make room"}};
  const auto findings = decide::judge_status(reported.cluster, reported.reports).findings;
  const auto fenced = std::ranges::find(findings, "node.fenced", &model::Finding::id);
  REQUIRE(fenced != findings.end());
  CHECK(fenced->what.ends_with("it cannot rejoin: no room"));
  CHECK(fenced->next == "make room");
}

TEST_CASE("a change of primary names what stays behind, and a logical slot must be given up") {
  Reported reported;
  reported.server(0).unconfirmed = {"role app"};
  CHECK(change_to_n1(reported, true, false).left_behind ==
        std::vector<std::string>{"the rows of the unlogged tables in shop: cache"});
  CHECK(change_to_n1(reported, false, false).left_behind.back().contains("role app"));
  model::SlotUse slot{.name = "subscriber"};
  slot.logical = true;
  reported.server(0).slots.push_back(slot);
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());
  CHECK(change_to_n1(reported, true, true).allowed());
  CHECK(change_to_n1(reported, true, true).left_behind.back() == "the logical slot subscriber");
  reported.server(1).slots.push_back(slot);
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());
}

TEST_CASE("a logical slot arrives if the successor has a usable copy") {
  Reported reported;
  auto& cluster = reported.cluster;
  cluster.postgresql.version = {17, 0, 0};
  const model::SlotUse slot{.name = "cdc", .active = true, .logical = true};
  auto& own = reported.server(0).slots.emplace_back(slot);
  const auto obstacle = [&] {
    return decide::judge_status(cluster, reported.reports).slots.at(0).obstacle;
  };
  CHECK(obstacle() == "pgmahout_logical_slots is off");
  cluster.postgresql.logical_slots = true;
  CHECK(obstacle() == "it was made without failover");
  own.failover = true;
  auto& copy = reported.server(1).slots.emplace_back(own);
  CHECK(obstacle() == "n1 and n2 have no usable copy yet");
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());
  copy.synced = true;
  CHECK(obstacle() == "n2 has no usable copy yet");
  CHECK(change_to_n1(reported, true, false).allowed());
  reported.server(2).slots.push_back(copy);
  CHECK(obstacle().empty());
  copy.wal_status = "lost";
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());

  cluster.postgresql.version = {16, 0, 0};
  cluster.repository = model::Repository::distribution;
  CHECK(obstacle().contains("only pg_failover_slots"));
  cluster.repository = model::Repository::pgdg;
  copy = slot;
  copy.synced = true;
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());
  copy.active = copy.synced = false;
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());
  copy.synced = true;
  CHECK(change_to_n1(reported, true, false).allowed());
}

TEST_CASE("a failover takes as long as the backlog of the standby that must confirm its commits") {
  Reported reported;
  CHECK(!readiness_of(reported).failover_seconds);
  reported.node(0).takeover_ms = 4000;
  CHECK(readiness_of(reported).failover_seconds == 4);
  CHECK(readiness_of(reported).waits_for.empty());
  reported.node(0).server->standbys.front().lag_bytes = 400'000'000;
  reported.node(1).replay_bytes_per_second = 4'000'000;
  CHECK(readiness_of(reported).failover_seconds == 104);
  CHECK(readiness_of(reported).waits_for == "n1");
  reported.cluster.replication.synchronous = model::Synchronous::off;
  reported.cluster.replication.durability = model::Durability::preferred;
  CHECK(readiness_of(reported).failover_seconds == 4);
}

TEST_CASE("rows of unlogged tables must be given up, also if the primary cannot say") {
  const Reported reported;
  const auto evidence = decide::gather(reported.cluster, reported.reports);
  const auto is_allowed = [&](model::Result<std::vector<std::string>> unlogged) {
    model::Proposal proposal;
    decide::name_what_stays({.evidence = evidence, .unlogged = std::move(unlogged)}, proposal);
    return proposal.allowed();
  };
  CHECK(is_allowed({}));
  CHECK_FALSE(is_allowed(std::vector<std::string>{"shop: cache"}));
  CHECK_FALSE(is_allowed(std::unexpected(model::Error{})));
}

TEST_CASE("a primary goes alone only if another host can record it, or as the survivor") {
  Reported reported;
  const auto evidence = [&] { return decide::gather(reported.cluster, reported.reports); };
  CHECK_FALSE(decide::propose_going_alone(evidence()).nothing_to_do.empty());
  reported.server(0).standbys.clear();
  reported.reports.nodes.at(2) = std::unexpected(model::Error{});
  CHECK(decide::propose_going_alone(evidence()).nothing_to_do.empty());
  CHECK(decide::propose_going_alone(evidence()).allowed());
  CHECK_FALSE(decide::propose_survivor(evidence(), "n0").allowed());
  reported.reports.nodes.at(1) = std::unexpected(model::Error{});
  CHECK_FALSE(decide::propose_going_alone(evidence()).allowed());
  CHECK(decide::propose_survivor(evidence(), "n0").allowed());
  CHECK_FALSE(decide::propose_survivor(evidence(), "n1").allowed());
}

TEST_CASE("another program's physical slot stops a switchover until the successor has its copy") {
  Reported reported;
  const model::SlotUse slot{.name = "barman", .active = true};
  reported.server(0).slots.push_back(slot);
  auto& copy = reported.server(1).slots.emplace_back(slot);
  CHECK_FALSE(change_to_n1(reported, true, false).allowed());
  CHECK(change_to_n1(reported, true, true).left_behind.back() == "the physical slot barman");
  copy.synced = true;
  CHECK(change_to_n1(reported, true, false).allowed());
}
