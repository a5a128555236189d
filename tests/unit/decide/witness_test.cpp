#include <doctest/doctest.h>

#include "controller/decide/changes/failover_proposal.hpp"
#include "controller/decide/changes/fence_proposal.hpp"
#include "controller/decide/changes/restore_proposal.hpp"
#include "controller/decide/changes/switchover_proposal.hpp"
#include "decide/backup/backup_node.hpp"
#include "decide/status/status.hpp"
#include "node/decide/election.hpp"
#include "node/decide/witness_decision.hpp"
#include "reported.hpp"

using namespace pgmahout;
using decide::WitnessAction;

namespace {

constexpr std::uint64_t kWitnessSegment = 100;

model::NodeState as_witness(model::NodeState node) {
  node.may_lead = false;
  return node;
}

model::NodeState as_never_promoted(model::NodeState node) {
  node.may_lead = node.confirms = false;
  return node;
}

model::NodeState standby_of_n0() {
  auto node = observed::standby(1, 400);
  node.server->follows = "n0";
  return node;
}

decide::Election election_among(const model::NodeState& second, const model::NodeState& third) {
  const model::Observation frozen{{observed::silent(0), second, third}};
  return decide::elect(
      {.frozen = frozen, .lost_id = 0, .proposed_id = 2, .replication = {}, .old_primary_end = {}});
}

/// A witness that follows n0 on the first timeline, and has its WAL up to 500.
struct FollowingWitness {
  model::WitnessRecord record{.segment_bytes = kWitnessSegment, .follows = "n0", .timeline = {1}};
  std::optional<model::WalPosition> end = model::WalPosition{{1}, {500}};
  bool is_told = false;

  void freeze() { record.barriers["n0"] = {3}; }

  [[nodiscard]] WitnessAction action(const model::NodeState& first,
                                     const model::NodeState& second) const {
    const model::Observation seen{{first, second, as_witness(observed::silent(2))}};
    return decide::decide_witness({seen, {}, record, end, observed::history(1), is_told}).action;
  }

  [[nodiscard]] std::string doubt(std::uint64_t free_bytes = kWitnessSegment) const {
    return decide::why_not_vouching({.record = record, .end = end, .free_bytes = free_bytes});
  }
};

std::vector<std::string> findings_in(const Reported& reported) {
  std::vector<std::string> ids;
  for (const auto& finding : decide::judge_status(reported.cluster, reported.reports).findings)
    ids.push_back(finding.id);
  return ids;
}

std::vector<std::string> refusals_of(const model::Proposal& proposal) {
  std::vector<std::string> ids;
  for (const auto& condition : proposal.preconditions)
    if (!condition.holds) ids.push_back(condition.id);
  return ids;
}

Reported reported_with_witness() {
  Reported reported;
  reported.cluster.nodes[2].witness = true;
  reported.node(2).postmaster = false;
  reported.server(2).version.clear();
  for (int id = 0; id < 3; ++id) reported.node(id).beliefs->pop_back();
  return reported;
}

}  // namespace

TEST_CASE("a witness vouches only for whole WAL, and while it has room") {
  FollowingWitness witness;
  CHECK(witness.doubt().empty());
  CHECK(witness.doubt(kWitnessSegment - 1) == "its disk is full");
  witness.record.due = {501};
  CHECK(witness.doubt() == "it has not caught up with a primary yet");
  witness.end.reset();
  CHECK(witness.doubt() == "it has no WAL yet");
}

TEST_CASE("a record that is torn anywhere is that of a new witness") {
  FollowingWitness witness;
  witness.record.cluster = {7};
  witness.freeze();
  const auto text = to_text(witness.record);
  CHECK(model::parse_witness_record(text) == witness.record);
  for (std::size_t length = 0; length + 1 < text.size(); ++length)
    CHECK(model::parse_witness_record(text.substr(0, length)).follows.empty());
}

TEST_CASE("a witness goes on alone, but a frozen or new one needs the other server's word") {
  FollowingWitness witness;
  CHECK(witness.action(observed::primary(0), observed::silent(1)) == WitnessAction::follow);
  SUBCASE("frozen") { witness.freeze(); }
  SUBCASE("new") { witness = {.record = {}, .end = std::nullopt}; }
  CHECK(witness.action(observed::primary(0), observed::silent(1)) == WitnessAction::wait);
  auto standby = standby_of_n0();
  CHECK(witness.action(observed::primary(0), standby) != WitnessAction::wait);
  standby.server->in_turn = true;
  CHECK(witness.action(observed::primary(0), standby) == WitnessAction::wait);
  witness.is_told = true;
  CHECK(witness.action(observed::primary(0), observed::silent(1)) != WitnessAction::wait);
}

TEST_CASE("a frozen witness follows the successor, and keeps aside what that one lacks") {
  FollowingWitness witness;
  witness.freeze();
  const auto successor = [](std::uint64_t fork) {
    return observed::primary(1, observed::history(2, {{1, fork}}));
  };
  CHECK(witness.action(observed::silent(0), successor(500)) == WitnessAction::follow);
  CHECK(witness.action(observed::silent(0), successor(499)) == WitnessAction::set_aside);
  CHECK(witness.action(observed::silent(0), standby_of_n0()) == WitnessAction::thaw);
}

TEST_CASE("a witness does not follow a primary that went back in time") {
  FollowingWitness witness;
  witness.end->lsn = {1001};
  CHECK(witness.action(observed::primary(0), observed::silent(1)) == WitnessAction::wait);
}

TEST_CASE("a witness keeps what the standby lacks, or else the last segment") {
  decide::StockQuestion question{
      .end = {9950}, .standby_needs = model::Lsn{1010}, .segment_bytes = kWitnessSegment};
  CHECK(decide::first_to_keep(question) == 10);
  question.standby_needs.reset();
  CHECK(decide::first_to_keep(question) == 99);
}

TEST_CASE("the standby is elected beside a witness, and first gets what it lacks") {
  const auto standby = observed::standby(1, 100);
  const auto behind = election_among(standby, as_witness(observed::standby(2, 200)));
  CHECK(behind.promote);
  CHECK(behind.candidates == std::vector{1});
  CHECK(behind.lacks_wal);
  CHECK_FALSE(election_among(standby, as_witness(observed::standby(2, 100))).lacks_wal);
  CHECK_FALSE(election_among(standby, as_witness(observed::silent(2))).promote);
  CHECK_FALSE(election_among(observed::silent(1), as_witness(observed::standby(2, 200))).promote);
}

TEST_CASE("a standby that never leads is neither elected nor needed") {
  for (const auto& third : {observed::standby(2, 200), observed::silent(2)}) {
    const auto election = election_among(observed::standby(1, 100), as_never_promoted(third));
    CHECK(election.promote);
    CHECK(election.candidates == std::vector{1});
    CHECK_FALSE(election.lacks_wal);
  }
}

TEST_CASE("the status of a witness that does not vouch says that no failover would work") {
  auto reported = reported_with_witness();
  CHECK(findings_in(reported).empty());
  reported.stop(2);
  CHECK(std::ranges::count(findings_in(reported), "witness.not_vouching") == 1);
  CHECK(decide::judge_status(reported.cluster, reported.reports)
            .readiness.no_failover.contains("n2"));
  CHECK(verdict(decide::judge_status(reported.cluster, reported.reports)) ==
        "the cluster runs, but a failover would NOT work");
}

TEST_CASE("no change makes a witness primary, and commits go on with it alone") {
  auto reported = reported_with_witness();
  auto& cluster = reported.cluster;
  const auto switchover = [&](const std::string& to) {
    return decide::propose_switchover({.cluster = cluster, .reports = reported.reports, .to = to});
  };
  reported.server(0).standbys.front().lag_bytes = 1;
  CHECK(switchover("").allowed());
  CHECK(switchover("").to == "n1");
  CHECK(refusals_of(switchover("n2")) == std::vector<std::string>{"node.may_lead"});
  CHECK(decide::propose_restore(cluster, reported.reports, "now", "").to == "n1");
  CHECK(decide::propose_fence(cluster, reported.reports, "n1").allowed());
  cluster.stack = model::Stack::patroni;
  CHECK_FALSE(decide::propose_fence(cluster, reported.reports, "n1").allowed());
}

TEST_CASE("a delayed standby may lag, and makes no backups") {
  Reported reported;
  reported.server(0).standbys.back().lag_bytes = std::int64_t{1} << 30U;
  reported.server(2).apply_delay_ms = 3600000;
  CHECK(findings_in(reported) == std::vector<std::string>{"standby.delayed", "standby.behind"});
  reported.cluster.nodes[2].delay_seconds = 3600;
  CHECK(findings_in(reported).empty());
  const auto seen = decide::gather(reported.cluster, reported.reports).seen;
  CHECK(decide::choose_for_backup(seen, {}).value().maker == "n1");
}
