#include <doctest/doctest.h>

#include "controller/decide/backup/lost.hpp"
#include "controller/decide/changes/restore_proposal.hpp"
#include "controller/inventory/original.hpp"
#include "decide/backup/choice.hpp"
#include "model/moment.hpp"
#include "node/decide/backup/wal_reach.hpp"
#include "observed.hpp"

using namespace pgmahout;

namespace {

constexpr std::uint64_t kFile = model::kUsualSegmentBytes;

// One backup in file 2 of timeline 1, and WAL up to 100 bytes into file 4.
model::BackupSurvey small_survey() {
  return {
      .backups = {{.label = "F", .ended = 50, .begin = {2 * kFile}, .end = {{1}, {2 * kFile + 9}}}},
      .history = {.timeline = {1}},
      .newest = {1},
      .reach = {.end = {4 * kFile + 100}}};
}

model::Cluster cluster_at(const std::string& network, const std::string& target) {
  model::Cluster cluster{.name = "db"};
  cluster.vip = network + ".9";
  cluster.nodes = {{.name = "n0", .address = network + ".1"}};
  cluster.postgresql.superuser_password = cluster.postgresql.replication_password =
      model::Secret(network);
  cluster.backup.target = target;
  cluster.backup.key = model::Secret("writer");
  return cluster;
}

}  // namespace

TEST_CASE("the backups reach to the longest beginning that follows their last whole file") {
  const auto history = observed::history(2, {{1, 3 * kFile + 50}});
  const auto name = [&](std::uint64_t end) {
    return decide::name_of_beginning(history, {end}, kFile);
  };
  CHECK(name(3 * kFile + 0x60) == "000000020000000000000003.00000060.saved");
  std::vector<model::ArchivedWal> wal{{"000000010000000000000002", 10},
                                      {"000000010000000000000003", 11},  // past the fork
                                      {name(3 * kFile + 900), 30},
                                      {name(3 * kFile + 200), 40},
                                      {name(5 * kFile + 999), 50}};  // after a gap
  CHECK(decide::reach_of(wal, history, kFile) ==
        model::WalReach{{3 * kFile + 900}, 30, name(3 * kFile + 900)});
  wal.push_back({"000000020000000000000003", 60});  // its server has started again
  CHECK(decide::reach_of(wal, history, kFile) == model::WalReach{{4 * kFile}, 60, ""});
}

TEST_CASE("a position past the backups is refused, and their very end needs no target") {
  const auto source = [](const char* position) {
    return decide::choose_source(small_survey(), {model::RestoreTarget::By::lsn, position});
  };
  CHECK(source("0/4000063")->target.by == model::RestoreTarget::By::lsn);
  CHECK(source("0/4000064")->target.by == model::RestoreTarget::By::latest);
  CHECK(!source("0/4000065").has_value());
}

TEST_CASE("the first moment that a refusal names can be restored") {
  const auto source = [](const std::string& time) {
    return decide::choose_source(small_survey(), {model::RestoreTarget::By::time, time});
  };
  const auto hint = source("1970-01-01 00:00:01Z").error().hint;
  CHECK(source(hint.substr(hint.find("1970"), 20)).has_value());
}

TEST_CASE("a restore can be undone only if the backups have the nodes' last byte") {
  auto survey = small_survey();
  CHECK(decide::obstacle_to_undo(survey, {{{1}, {4 * kFile + 100}}}).empty());
  CHECK(decide::obstacle_to_undo(survey, {{{1}, {4 * kFile + 101}}}).contains("0/4000065"));
  CHECK(decide::obstacle_to_undo(survey, {{{2}, {4 * kFile}}}).contains("timeline 2"));
  survey.holes = {{.from = 60}};
  CHECK(decide::obstacle_to_undo(survey, std::nullopt).contains("lack WAL"));
  CHECK(decide::obstacle_to_undo({}, std::nullopt).contains("no backup"));
}

TEST_CASE("a time keeps its fraction") {
  CHECK(model::fraction_in("2026-12-25 02:07:32.658392+00") == ".658392");
  CHECK(model::fraction_in("2026-12-25 02:07:32.+00").empty());
  CHECK(model::fraction_in("2026-12-25 02:07:32+00").empty());
}

TEST_CASE("of a repository's clusters only a sole one with data is chosen") {
  std::vector<model::StoredCluster> there{
      {.identifier = {1}, .major_version = 15},
      {.identifier = {2}, .major_version = 15, .is_empty = true},
      {.identifier = {3}, .major_version = 15}};
  CHECK(decide::choose_cluster(there, "last", "3", 15) == "1");
  CHECK(decide::choose_cluster(there, "last", "4", 15).error().what.contains("2 clusters"));
  CHECK(decide::choose_cluster(there, "2", "4", 15) == "2");
  CHECK(!decide::choose_cluster(there, "5", "4", 15).has_value());
  CHECK(decide::choose_cluster(there, "1", "4", 17).error().what.contains("PostgreSQL 15"));
  CHECK(decide::choose_cluster(there, "1", "4", 0) == "1");
  there.pop_back();
  CHECK(!decide::choose_cluster(there, "last", "1", 15).has_value());
}

TEST_CASE("the last cluster is not the major version that an upgrade has left behind") {
  const auto chosen = [](std::int64_t old_wrote, std::int64_t new_wrote, int version_of_nodes) {
    const std::vector<model::StoredCluster> there{
        {.identifier = {1}, .major_version = 15, .last_write = old_wrote},
        {.identifier = {2}, .major_version = 17, .last_write = new_wrote}};
    return decide::choose_cluster(there, "last", "3", version_of_nodes).value_or("ask");
  };
  CHECK(chosen(100, 200, 17) == "2");
  CHECK(chosen(200, 100, 15) == "1");
  CHECK(chosen(100, 200, 15) == "ask");
  CHECK(chosen(200, 100, 17) == "ask");
  CHECK(chosen(0, 200, 17) == "ask");
  CHECK(chosen(100, 200, 0) == "ask");
}

TEST_CASE("the WAL to save is the cluster's, the newest first") {
  const auto order = [](const std::vector<decide::NodeWal>& nodes) {
    std::string names;
    for (const auto& each : decide::worth_saving(nodes)) names += each.node;
    return names;
  };
  const decide::NodeWal standby{"a", {{7}, {{2}, {100}}}};
  const decide::NodeWal cut_off_primary{"b", {{7}, {{2}, {200}}}, true};
  const decide::NodeWal promoted_by_hand{"c", {{7}, {{3}, {150}}}, true};
  const decide::NodeWal of_another_cluster{"d", {{8}, {{1}, {900}}}, true};
  const decide::NodeWal former_primary{"e", {{7}, {{1}, {900}}}};
  CHECK(order({former_primary, standby, cut_off_primary, promoted_by_hand, of_another_cluster}) ==
        "bae");
  CHECK(order({cut_off_primary, promoted_by_hand}) == "cb");
}

TEST_CASE("a plan says truly what becomes of the present data") {
  const auto judged = [](const char* command, const decide::PresentData& present) {
    model::Proposal proposal{.command = command, .steps = {"give up what was written since"}};
    decide::judge_present_data(present, proposal);
    return proposal.allowed() ? proposal.steps.front() : "refused";
  };
  CHECK(judged("restore", {}).ends_with("it stays in the backups"));
  CHECK(judged("restore", {.no_undo = "a hole"}) == "refused");
  CHECK(
      judged("restore", {.no_undo = "a hole", .may_be_lost = true}).ends_with("FOR GOOD: a hole"));
  CHECK(judged("restore", {.is_empty = true, .no_undo = "a hole"}).ends_with("has no tables"));
  CHECK(judged("copy", {}) == "refused");
  CHECK(judged("copy", {.is_copy = true}) != "refused");
}

TEST_CASE("a copy gets no key that can write, and shares nothing with its original") {
  auto original = cluster_at("10.0.0", "https://store.example/bucket");
  auto copy = cluster_at("10.0.1", "");
  const auto readable = [&](const char* mounted_at = "") {
    return inventory::readable_original(original, copy, mounted_at);
  };
  CHECK(!readable().has_value());
  copy.backup.copy_key = copy.backup.copy_secret = model::Secret("reader");
  CHECK(readable()->backup.key.reveal() == "reader");
  SUBCASE("a backup host") {
    original.backup.target = "ssh://10.0.0.5/backups";
    CHECK(readable("/mnt/backups")->backup.target == "/mnt/backups");
  }
  SUBCASE("its key") { copy.backup.copy_key = original.backup.key; }
  SUBCASE("its repository") { copy.backup.target = original.backup.target; }
  SUBCASE("its nodes") { copy.nodes = original.nodes; }
  SUBCASE("its address") { copy.vip = original.vip; }
  SUBCASE("its password") {
    copy.postgresql.superuser_password = original.postgresql.superuser_password;
  }
  CHECK(!readable().has_value());
}
