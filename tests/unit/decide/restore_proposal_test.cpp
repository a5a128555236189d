#include "controller/decide/changes/restore_proposal.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "reported.hpp"

using namespace pgmahout;

namespace {

struct BackedUp : Reported {
  BackedUp() { cluster.backup.target = "/mnt/backups"; }

  [[nodiscard]] model::Proposal back(const std::string& named = "") const {
    return decide::propose_restore(cluster, reports, "yesterday", named);
  }
};

std::string first_missing(const model::Proposal& proposal) {
  const auto found = std::ranges::find_if(proposal.preconditions,
                                          [](const auto& condition) { return !condition.holds; });
  return found == proposal.preconditions.end() ? "" : found->what;
}

}  // namespace

TEST_CASE("a standby prepares the data while the primary serves") {
  const BackedUp reported;
  const auto proposal = reported.back();
  CHECK(proposal.allowed());
  CHECK(proposal.from == "n0");
  CHECK(proposal.to == "n2");
  CHECK(reported.back("n1").to == "n1");
}

TEST_CASE("a restore continues only on the node that started it") {
  BackedUp reported;
  reported.stop(1);
  reported.node(1).going_back = model::PendingRestore{.moment = "yesterday"};
  CHECK(reported.back().to == "n1");
  CHECK(reported.back().allowed());
  CHECK(first_missing(reported.back("n2")) == "no other node has started a restore");
}

TEST_CASE("a cluster can be restored when all nodes report that there is no primary") {
  BackedUp reported;
  reported.stop(0);
  CHECK(reported.back().allowed());
  CHECK(reported.back().from.empty());
  reported.silence(0);
  CHECK(first_missing(reported.back()) == "the primary and most nodes answer, or all do");
}

TEST_CASE("an unreachable standby does not prevent a restore") {
  BackedUp reported;
  reported.silence(1);
  const auto proposal = reported.back();
  CHECK(proposal.allowed());
  CHECK(proposal.to == "n2");
  CHECK(proposal.steps.back() ==
        "leave n1 out: a node that does not answer becomes a standby when it is back");
  reported.silence(2);
  CHECK(first_missing(reported.back("n0")) == "the primary and most nodes answer, or all do");
}

TEST_CASE("the last standby stays with its primary while the watchdog has no leader") {
  BackedUp reported;
  for (const int id : {0, 1, 2}) reported.node(id).watchdog = model::WatchdogView{};
  CHECK(reported.back().allowed());
  reported.silence(1);
  CHECK(first_missing(reported.back()) == "a Pgpool-II leads, with a quorum");
}

TEST_CASE("without a backup repository there is nothing to go back to") {
  CHECK(first_missing(decide::propose_restore(Reported().cluster, Reported().reports, "", "")) ==
        "the cluster has a backup repository");
}

TEST_CASE("the node of a cancelled restore is copied again") {
  BackedUp reported;
  CHECK(!decide::propose_restore_cancel(reported.cluster, reported.reports).nothing_to_do.empty());
  reported.node(2).going_back = model::PendingRestore{.moment = "yesterday"};
  CHECK(!decide::propose_restore_cancel(reported.cluster, reported.reports)
             .nothing_to_do.empty());  // it serves
  reported.stop(2);
  const auto proposal = decide::propose_restore_cancel(reported.cluster, reported.reports);
  CHECK(proposal.to == "n2");
  CHECK(proposal.allowed());
  reported.stop(0);
  CHECK(!decide::propose_restore_cancel(reported.cluster, reported.reports).allowed());
}

TEST_CASE("an interrupted restore continues at its step") {
  using Stage = decide::RestoreStage;
  BackedUp reported;
  const auto stage = [&](const char* moment) {
    return decide::remaining_stage(reported.cluster, reported.reports, moment);
  };
  const model::PendingRestore data{.moment = "yesterday", .ready = true};
  SUBCASE("behind the promotion, where its node must not be thrown away") {
    reported.node(0).going_back = data;
    CHECK(stage("today") == Stage::tidy_up);
    CHECK(!decide::propose_restore_cancel(reported.cluster, reported.reports).allowed());
  }
  SUBCASE("before it") {
    reported.stop(2);
    reported.node(2).going_back = data;
    CHECK(stage("yesterday") == Stage::prepare);
    reported.stop(0);
    CHECK(stage("yesterday") == Stage::lead);
    CHECK(stage("today") == Stage::prepare);
  }
}
