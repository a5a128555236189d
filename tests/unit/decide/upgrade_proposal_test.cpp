#include "controller/decide/changes/upgrade_proposal.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "reported.hpp"

using namespace pgmahout;
using decide::UpgradePhase;
using model::UpgradeStage;

namespace {

using UpgradePhases = std::vector<UpgradePhase>;

/// A healthy cluster with PostgreSQL 15, whose primary is n0.
struct Upgraded {
  Reported reported;
  decide::UpgradeAnswers answers =
      decide::UpgradeAnswers(3, model::UpgradeFacts{.serving = 15,
                                                    .data_directory = "/d/15/data",
                                                    .archive_directory = "/wal",
                                                    .transaction = 900});

  Upgraded() {
    for (auto& report : reported.reports.nodes) report->agent_version = PGMAHOUT_VERSION;
  }
  void open(UpgradeStage stage, bool online, int serving = 15) {
    for (auto& answer : answers)
      answer->record = {.serial = 4,
                        .from = 15,
                        .to = 17,
                        .serving = serving,
                        .online = online,
                        .stage = stage,
                        .primary = "n0",
                        .transaction = 800};
  }
  [[nodiscard]] decide::UpgradePlan plan(const decide::UpgradeWish& wish) const {
    return decide::plan_upgrade({reported.cluster, reported.reports, wish, answers});
  }
  [[nodiscard]] std::string failed(const decide::UpgradeWish& wish) const {
    std::string ids;
    for (const auto& condition : plan(wish).proposal.preconditions)
      if (!condition.holds) ids += (ids.empty() ? "" : " ") + condition.id;
    return ids;
  }
};

}  // namespace

TEST_CASE("an upgrade runs the phases that are left") {
  Upgraded cluster;
  CHECK(cluster.plan({.to = 17, .copies = true}).phases ==
        UpgradePhases{UpgradePhase::prepare, UpgradePhase::switch_over});
  CHECK(cluster.plan({.to = 17, .online = true}).phases.size() == 4);
  CHECK(cluster.plan({.phase = UpgradePhase::check, .to = 17}).phases.empty());
  CHECK(cluster.plan({.to = 15}).proposal.nothing_to_do.contains("already"));
  CHECK(cluster.failed({.to = 14}) == "upgrade.supported");
  cluster.open(UpgradeStage::built, true);
  CHECK(cluster.plan({}).phases ==
        UpgradePhases{UpgradePhase::rehearse, UpgradePhase::switch_over});
  cluster.answers[0]->obstacles["upgrade.follows"] = {"shop: it has no slot"};
  CHECK(cluster.plan({}).phases.front() == UpgradePhase::build);
  CHECK(cluster.failed({}).empty());
  CHECK(cluster.failed({.phase = UpgradePhase::switch_over}) == "upgrade.follows");
}

TEST_CASE("an offline upgrade links, so its wait ignores the data") {
  Upgraded cluster;
  const auto wait_of = [&](const decide::UpgradeWish& wish) {
    const auto steps = cluster.plan(wish).proposal.steps;
    const auto& text = steps.at(steps.size() - 2);
    return std::stoi(text.substr(text.find("about ") + 6));
  };
  for (auto& answer : cluster.answers) answer->bytes = std::int64_t{1} << 40U;
  CHECK(cluster.plan({.to = 17}).phases ==
        UpgradePhases{UpgradePhase::prepare, UpgradePhase::build, UpgradePhase::switch_over});
  CHECK(wait_of({.to = 17}) < 60);
  CHECK(wait_of({.to = 17, .copies = true}) > 3600);
}

TEST_CASE("nodes with another version of pgmahout can end an upgrade, and prepare none") {
  Upgraded cluster;
  cluster.reported.node(2).agent_version = "0.3.0";
  CHECK(cluster.failed({.to = 17}) == "upgrade.same_version");
  cluster.open(UpgradeStage::preparing, false);
  CHECK(cluster.failed({}) == "upgrade.same_version");
  CHECK(cluster.failed({.phase = UpgradePhase::cancel}).empty());
  cluster.open(UpgradeStage::prepared, false);
  CHECK(cluster.failed({.phase = UpgradePhase::switch_over}).empty());
}

TEST_CASE("an upgrade names the obstacles of its way, from all nodes") {
  Upgraded cluster;
  cluster.answers[0]->obstacles = {{"upgrade.identity", {"shop: public.log"}},
                                   {"upgrade.slots", {"orders"}}};
  cluster.answers[2]->obstacles = {{"upgrade.room", {"n2: too little"}}};
  CHECK(cluster.failed({.to = 17, .online = true}) ==
        "upgrade.room upgrade.slots upgrade.identity");
  CHECK(cluster.failed({.to = 17, .allow_slot_loss = true}) == "upgrade.room");
}

TEST_CASE("no phase of an upgrade removes the version that serves") {
  Upgraded cluster;
  cluster.open(UpgradeStage::built, true);
  CHECK(cluster.failed({.phase = UpgradePhase::finish}) == "upgrade.order");
  CHECK(cluster.failed({.phase = UpgradePhase::cancel}).empty());
  cluster.open(UpgradeStage::built, true, 17);
  CHECK(cluster.failed({.phase = UpgradePhase::finish}).empty());
  CHECK(cluster.failed({.phase = UpgradePhase::cancel}) == "upgrade.order");
  CHECK(cluster.failed({.phase = UpgradePhase::build}) == "upgrade.order");
  SUBCASE("the newest record holds") {
    cluster.answers[1]->record = {
        .serial = 5, .from = 15, .to = 17, .serving = 17, .stage = UpgradeStage::switching};
    CHECK(cluster.failed({.phase = UpgradePhase::finish}) == "upgrade.order");
    CHECK(cluster.failed({.phase = UpgradePhase::back}).empty());
  }
  SUBCASE("a lost node keeps only the switch from running") {
    cluster.answers[2] = std::unexpected(model::Error{.what = "no answer"});
    CHECK(cluster.failed({.phase = UpgradePhase::finish}).empty());
    CHECK(cluster.failed({.phase = UpgradePhase::back}) == "upgrade.agents");
  }
}

TEST_CASE("an open upgrade keeps its options and its primary") {
  Upgraded cluster;
  cluster.open(UpgradeStage::prepared, false);
  CHECK(cluster.failed({.to = 18}) == "upgrade.order");
  CHECK(cluster.failed({.online = true}) == "upgrade.order");
  CHECK(cluster.failed({.phase = UpgradePhase::build}) == "upgrade.order");
  cluster.open(UpgradeStage::built, true);
  for (auto& answer : cluster.answers)
    answer->record = {.from = 15,
                      .to = 17,
                      .serving = 15,
                      .online = true,
                      .stage = UpgradeStage::built,
                      .primary = "n1"};
  CHECK(cluster.failed({.phase = UpgradePhase::switch_over}) == "upgrade.primary");
}

TEST_CASE("the offline way back counts what it loses, and needs no working new version") {
  Upgraded cluster;
  cluster.open(UpgradeStage::built, false, 17);
  CHECK(cluster.plan({.phase = UpgradePhase::back})
            .proposal.steps.back()
            .contains("100 transactions"));
  cluster.reported.stop(0);
  CHECK(cluster.failed({.phase = UpgradePhase::back}).empty());
}

TEST_CASE("a cut-off switch names the loss whenever the old version replaces the new one offline") {
  const auto loses = [](UpgradePhase phase, int leaving, int serving, bool online = false) {
    Upgraded cluster;
    cluster.answers[0]->record = {.from = 15,
                                  .to = 17,
                                  .serving = serving,
                                  .leaving = leaving,
                                  .online = online,
                                  .stage = UpgradeStage::switching};
    const auto plan = cluster.plan({.phase = phase});
    CHECK(plan.needs_name == plan.proposal.steps.back().starts_with("LOSE"));
    return plan.needs_name;
  };
  CHECK(loses(UpgradePhase::back, 15, 17));
  CHECK(loses(UpgradePhase::back, 17, 17));
  CHECK(loses(UpgradePhase::back, 17, 15));
  CHECK(loses(UpgradePhase::switch_over, 17, 15));
  CHECK_FALSE(loses(UpgradePhase::back, 15, 15));
  CHECK_FALSE(loses(UpgradePhase::switch_over, 15, 17));
  CHECK_FALSE(loses(UpgradePhase::back, 15, 17, true));
}

TEST_CASE("only an unreachable node of a cut-off switch can be given up") {
  Upgraded cluster;
  const decide::UpgradeWish without_first{.phase = UpgradePhase::switch_over, .lost = "n0"};
  const auto silence = [&](int id) {
    cluster.reported.silence(id);
    cluster.answers.at(static_cast<std::size_t>(id)) =
        std::unexpected(model::Error{.what = "no answer"});
  };
  cluster.open(UpgradeStage::switching, true);
  CHECK(cluster.failed(without_first) == "upgrade.lost");
  CHECK(cluster.failed({.lost = "n7"}) == "upgrade.lost");
  silence(0);
  CHECK(cluster.failed({}) == "upgrade.agents");
  CHECK(cluster.failed(without_first).empty());
  CHECK(cluster.plan(without_first).needs_name);
  CHECK(cluster.failed({.phase = UpgradePhase::cancel, .lost = "n0"}) == "upgrade.order");
  SUBCASE("the others must answer") {
    silence(1);
    CHECK(cluster.failed(without_first) == "upgrade.agents");
  }
  SUBCASE("no upgrade begins without it") {
    for (const std::size_t id : {1U, 2U}) cluster.answers[id]->record.reset();
    CHECK(cluster.failed({.to = 17, .lost = "n0"}) == "upgrade.lost");
  }
}

TEST_CASE("the new version's directories are named like the old ones") {
  CHECK(decide::path_for_version("/data1/pgsql/15/data", 15, 17) == "/data1/pgsql/17/data");
  CHECK(decide::path_for_version("/srv/15/pg/15", 15, 17) == "/srv/15/pg/17");
  CHECK(decide::path_for_version("/srv/2015/data", 15, 17) == "/srv/2015/data-17");
}

TEST_CASE("a record of an upgrade is read back, unless it could cost the data in use") {
  auto stored = to_json(
      model::UpgradeRecord{.from = 15, .to = 17, .serving = 17, .stage = UpgradeStage::switching});
  CHECK(to_json(model::parse_upgrade_record(stored).value_or(model::UpgradeRecord{})) == stored);
  for (const auto& wrong :
       {nlohmann::json{{"from", 17}}, {{"serving", 16}}, {{"stage", "later"}}}) {
    auto changed = stored;
    changed.update(wrong);
    CHECK_FALSE(model::parse_upgrade_record(changed).has_value());
  }
}

TEST_CASE("an upgrade waits until the indexes are known to be in order") {
  for (const char* topic :
       {model::kIndexesTrouble, model::kSortingTrouble, model::kUncomparedTrouble}) {
    Upgraded cluster;
    cluster.reported.node(1).troubles = {{.topic = topic, .what = "de-x-icu"}};
    CHECK(cluster.failed({.to = 17}).contains("upgrade.sorting"));
  }
}
