#include "controller/decide/changes/upgrade_proposal.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "controller/decide/changes/preconditions.hpp"
#include "model/logical_slots.hpp"

namespace pgmahout::decide {

namespace {

using model::UpgradeRecord;
using model::UpgradeStage;

// Next to PostgreSQL's own, and below those that Debian gives to further clusters.
constexpr std::uint16_t kPortBeside = 5431;

constexpr auto kObstaclesOfBothWays = std::to_array<PreconditionId>(
    {"upgrade.supported", "upgrade.places", "upgrade.packages", "upgrade.room", "upgrade.settings",
     "upgrade.subscriptions", "upgrade.transactions"});
constexpr auto kObstaclesOnline =
    std::to_array<PreconditionId>({"upgrade.wal_level", "upgrade.capacity", "upgrade.identity",
                                   "upgrade.unlogged", "upgrade.large_objects", "upgrade.copyable",
                                   "upgrade.templates", "upgrade.functions", "upgrade.write_rate"});

bool is_a_switch(UpgradePhase phase) {
  return phase == UpgradePhase::all || phase == UpgradePhase::switch_over ||
         phase == UpgradePhase::back;
}

bool is_an_end(UpgradePhase phase) {
  return phase == UpgradePhase::finish || phase == UpgradePhase::cancel;
}

// The newest record of any node.
std::optional<UpgradeRecord> open_upgrade(const UpgradeAnswers& answers) {
  std::optional<UpgradeRecord> newest;
  for (const auto& answer : answers)
    if (answer && answer->record && (!newest || answer->record->serial > newest->serial))
      newest = answer->record;
  return newest;
}

// About how long clients cannot write during an offline upgrade, by the lab's two cores. Without
// links the data are written once for each node.
std::int64_t offline_seconds(const model::UpgradeFacts& facts, bool links, std::size_t nodes) {
  constexpr std::int64_t kRestarts = 15;
  constexpr std::int64_t kPerDatabase = 2;
  constexpr std::int64_t kRelationsPerSecond = 100;
  constexpr std::int64_t kBytesPerSecond = std::int64_t{100} << 20U;
  const auto bytes = links ? facts.unlogged_bytes : facts.bytes * static_cast<std::int64_t>(nodes);
  return kRestarts + kPerDatabase * facts.databases + facts.relations / kRelationsPerSecond +
         bytes / kBytesPerSecond;
}

/// The plan for one call of the command.
class UpgradePlanner {
 public:
  UpgradePlanner(const UpgradeSituation& situation, UpgradeRecord record)
      : wish_(situation.wish),
        answers_(situation.answers),
        evidence_(gather(situation.cluster, situation.reports)),
        record_(std::move(record)),
        is_open_(open_upgrade(situation.answers).has_value()) {}

  void plan(UpgradePlan& plan) const {
    auto& proposal = plan.proposal;
    proposal.from =
        fmt::format("PostgreSQL {}", wish_.phase == UpgradePhase::back ? record_.to : record_.from);
    proposal.to = std::to_string(wish_.phase == UpgradePhase::back ? record_.from : record_.to);
    const auto [objection, next] = objection_to_order();
    proposal.preconditions.push_back(holds_unless("upgrade.order", objection, {}, next));
    if (!objection.empty()) return;
    if (record_.stage == UpgradeStage::switching) return plan_recovery(plan);
    plan.needs_name = wish_.phase == UpgradePhase::finish ||
                      (wish_.phase == UpgradePhase::back && !record_.online);
    plan.phases = phases();
    if (plan.phases.empty() && wish_.phase != UpgradePhase::check) {
      proposal.nothing_to_do =
          fmt::format("this phase is done: PostgreSQL {} serves", record_.serving);
      return;
    }
    add_conditions(plan.phases, proposal.preconditions);
    for (const auto phase : wish_.phase == UpgradePhase::check ? remaining() : plan.phases)
      add_steps(phase, proposal.steps);
    for (const auto& answer : answers_) {
      if (!answer) continue;
      plan.packages.append_range(answer->packages);
      proposal.notes.append_range(answer->notes);
    }
    std::ranges::sort(plan.packages);
    plan.packages.erase(std::ranges::unique(plan.packages).begin(), plan.packages.end());
  }

 private:
  // The new version may have served on after an offline way back was recorded.
  void plan_recovery(UpgradePlan& plan) const {
    const bool is_back = wish_.phase == UpgradePhase::back;
    const bool switches_again = wish_.lost.empty() && record_.is_switched() == is_back;
    auto& steps = plan.proposal.steps;
    plan.phases = {is_back ? wish_.phase : UpgradePhase::switch_over};
    steps = {fmt::format("restart as PostgreSQL {}, which the cut-off switch has recorded",
                         record_.serving)};
    if (switches_again) steps.push_back(fmt::format("switch to PostgreSQL {}", record_.other()));
    if (record_.has_lost_primary()) steps.emplace_back("let a failover choose the primary");
    if (!wish_.lost.empty())
      steps.push_back(fmt::format("GIVE UP {}: it must stay off until it is replaced", wish_.lost));
    const bool loses =
        !record_.online && (record_.is_switched() ? switches_again : record_.leaving == record_.to);
    if (loses)
      steps.push_back(
          fmt::format("LOSE everything that was written with PostgreSQL {}; it stays in {} until "
                      "the upgrade goes on or is cancelled",
                      record_.to, record_.data_directory));
    plan.needs_name = loses || !wish_.lost.empty();
  }

  [[nodiscard]] std::string found(PreconditionId rule) const {
    std::vector<std::string> all;
    for (const auto& answer : answers_)
      if (answer)
        if (const auto texts = answer->obstacles.find(std::string(rule->id));
            texts != answer->obstacles.end())
          all.append_range(texts->second);
    if (rule == "upgrade.slots" && evidence_.primary != nullptr)
      for (const auto& slot : evidence_.server(*evidence_.primary)->slots)
        if (!slot.logical && model::is_slot_of_other_program(evidence_.cluster, slot.name))
          all.push_back("the physical slot " + slot.name + " stays behind");
    return fmt::format("{}", fmt::join(all, "; "));
  }

  [[nodiscard]] bool follows() const {
    return record_.stage == UpgradeStage::built && found("upgrade.follows").empty();
  }

  // Returns the objection, and the command to run instead.
  [[nodiscard]] std::pair<std::string, std::string> objection_to_order() const {
    const auto phase = wish_.phase;
    if (is_open_ &&
        ((wish_.to != 0 && wish_.to != record_.to) || (wish_.online && !record_.online) ||
         (wish_.copies && (record_.links || record_.online)) ||
         (wish_.port != 0 && wish_.port != record_.port) ||
         (!wish_.data_directory.empty() && wish_.data_directory != record_.data_directory)))
      return {fmt::format("an {} upgrade to {} is open, with other options",
                          record_.online ? "online" : "offline", record_.to),
              "leave the options out, or end it with pgmahout upgrade finish or cancel"};
    if (record_.stage == UpgradeStage::switching && !is_a_switch(phase))
      return {"a switch is at work, or was cut off",
              "pgmahout upgrade switch, or pgmahout upgrade back"};
    if (record_.stage == UpgradeStage::switching) return {};
    const bool mirrors = phase == UpgradePhase::build || phase == UpgradePhase::rehearse;
    if (mirrors && !record_.online && !(record_.links && phase == UpgradePhase::build))
      return {"only an online upgrade has this phase", "pgmahout upgrade switch"};
    if (record_.is_switched() && (phase == UpgradePhase::cancel || phase == UpgradePhase::build))
      return {"the new version serves", "pgmahout upgrade back, or pgmahout upgrade finish"};
    if (!record_.is_switched() && phase == UpgradePhase::finish)
      return {"the old version serves", "pgmahout upgrade switch, or pgmahout upgrade cancel"};
    const bool needs_files = mirrors || phase == UpgradePhase::switch_over;
    if (needs_files && record_.stage == UpgradeStage::preparing)
      return {"the upgrade is not prepared", "pgmahout upgrade prepare"};
    if (needs_files && phase != UpgradePhase::build && record_.online &&
        record_.stage != UpgradeStage::built)
      return {"the new version is not built", "pgmahout upgrade build"};
    return {};
  }

  [[nodiscard]] std::vector<UpgradePhase> remaining() const {
    if (record_.is_switched()) return {};
    std::vector<UpgradePhase> left;
    if (record_.stage == UpgradeStage::preparing) left.push_back(UpgradePhase::prepare);
    if (record_.links || (record_.online && !follows())) left.push_back(UpgradePhase::build);
    if (record_.online) left.push_back(UpgradePhase::rehearse);
    left.push_back(UpgradePhase::switch_over);
    return left;
  }

  [[nodiscard]] bool is_at_target() const {
    return is_a_switch(wish_.phase) && record_.is_switched() == (wish_.phase != UpgradePhase::back);
  }

  [[nodiscard]] std::vector<UpgradePhase> phases() const {
    using Phases = std::vector<UpgradePhase>;
    if (is_at_target()) {
      const bool needs_repair =
          record_.online && record_.stage == UpgradeStage::built && !follows();
      if (!needs_repair) return {};
      return {wish_.phase == UpgradePhase::back ? wish_.phase : UpgradePhase::switch_over};
    }
    if (wish_.phase == UpgradePhase::all ||
        (wish_.phase == UpgradePhase::switch_over && record_.links))
      return remaining();
    const bool is_done =
        wish_.phase == UpgradePhase::check ||
        (wish_.phase == UpgradePhase::prepare && record_.stage != UpgradeStage::preparing);
    return is_done ? Phases{} : Phases{wish_.phase};
  }

  // The new version's files call programs that an older pgmahout lacks.
  [[nodiscard]] model::Precondition nodes_have_our_version() const {
    const auto others = evidence_.nodes_where([](const Evidence& each, const model::Node& node) {
      return each.report(node) != nullptr && each.report(node)->agent_version != PGMAHOUT_VERSION;
    });
    return holds_unless("upgrade.same_version",
                        others.empty() ? "" : listed(others, "has", "have") + " another one", {},
                        is_open_ ? "pgmahout upgrade cancel, which also updates them" : "");
  }

  [[nodiscard]] model::Precondition sorting_is_settled() const {
    std::vector<std::string> doubts;
    for (const auto& node : evidence_.cluster.nodes)
      for (const char* topic :
           {model::kIndexesTrouble, model::kSortingTrouble, model::kUncomparedTrouble})
        if (const auto* report = evidence_.report(node);
            report != nullptr && report->trouble(topic))
          doubts.push_back(node.name + ": " + report->trouble(topic)->what);
    return holds_unless("upgrade.sorting", fmt::format("{}", fmt::join(doubts, "; ")));
  }

  // The offline way back must work when the new version does not.
  void add_conditions(const std::vector<UpgradePhase>& phases,
                      std::vector<model::Precondition>& all) const {
    const auto phase = wish_.phase;
    if (is_an_end(phase)) return all.push_back(one_primary(evidence_));
    if (!needs_check(phase, record_) || is_at_target()) return;
    all.insert(all.end(),
               {one_primary(evidence_), others_stream(evidence_), no_node_is_fenced(evidence_),
                all_are_guarded(evidence_), no_failover_at_work(evidence_)});
    const auto add = [&](PreconditionId rule, const std::string& next = "") {
      all.push_back(holds_unless(rule, found(rule), {}, next));
    };
    if (record_.stage == UpgradeStage::preparing) all.push_back(nodes_have_our_version());
    for (const auto rule : kObstaclesOfBothWays) add(rule);
    if (!record_.is_switched()) all.push_back(sorting_is_settled());
    if (record_.stage == UpgradeStage::prepared) add("upgrade.pg_upgrade");
    if (!wish_.allow_slot_loss && (is_a_switch(phase) || phase == UpgradePhase::check))
      add("upgrade.slots");
    if (!record_.online) return;
    for (const auto rule : kObstaclesOnline) add(rule);
    if (record_.stage != UpgradeStage::built || std::ranges::contains(phases, UpgradePhase::build))
      return;
    add("upgrade.follows",
        record_.is_switched()
            ? "pgmahout upgrade switch starts it again; if a slot is gone, so is the way back"
            : "");
    if (evidence_.primary != nullptr)
      all.push_back(holds_unless(
          "upgrade.primary",
          evidence_.primary->name == record_.primary ? "" : evidence_.primary->name + " is",
          {.node = record_.primary}));
  }

  [[nodiscard]] model::UpgradeFacts facts_of_primary() const {
    if (evidence_.primary == nullptr) return {};
    return answers_.at(static_cast<std::size_t>(evidence_.primary->id))
        .value_or(model::UpgradeFacts{});
  }

  [[nodiscard]] std::string loss_of_going_back() const {
    const auto count = facts_of_primary().transaction - record_.transaction;
    return fmt::format(
        "LOSE everything that was written since {}{}; it stays in {} until the upgrade goes on "
        "or is cancelled",
        record_.since,
        count < 0 || record_.transaction == 0 ? "" : fmt::format(": {} transactions so far", count),
        record_.data_directory);
  }

  void add_switch_steps(bool is_back, std::vector<std::string>& steps) const {
    if (is_at_target())
      return steps.push_back(fmt::format("let PostgreSQL {} follow again", record_.other()));
    if (record_.online)
      steps.push_back(
          fmt::format("end the clients' sessions, bring the last writes, sequences and roles over, "
                      "and restart as PostgreSQL {}; "
                      "clients wait for a few seconds, and nothing is lost; {} then follows",
                      record_.other(), record_.serving));
    else if (is_back)
      steps.insert(steps.end(), {fmt::format("restart as PostgreSQL {}, with {} as primary",
                                             record_.from, record_.primary),
                                 loss_of_going_back()});
    else
      steps.insert(
          steps.end(),
          {fmt::format("stop the primary, and convert {} into {} with pg_upgrade{}; clients wait "
                       "about {} s; every node keeps its old data as the way back",
                       record_.links ? "every node's copy" : "a copy of its data",
                       record_.data_directory,
                       record_.links ? " --link" : ", which the standbys copy",
                       offline_seconds(facts_of_primary(), record_.links, answers_.size())),
           "gather statistics, while clients write"});
    if (!is_back && evidence_.cluster.backup.wanted()) steps.emplace_back("make a full backup");
  }

  void add_steps(UpgradePhase phase, std::vector<std::string>& steps) const {
    if (is_a_switch(phase)) return add_switch_steps(phase == UpgradePhase::back, steps);
    if (phase == UpgradePhase::prepare)
      steps.push_back(fmt::format(
          "install PostgreSQL {}, and open the port {} between the nodes; site.yml{} is refused "
          "until the upgrade ends",
          record_.to, record_.port, record_.online ? ", like all DDL," : ""));
    if (phase == UpgradePhase::build && record_.links)
      steps.emplace_back(
          "copy the data on every node that has no copy yet, while clients write; the copies "
          "follow");
    if (phase == UpgradePhase::build && !record_.links)
      steps.push_back(fmt::format(
          "convert a copy of the primary into {}, let it follow by logical replication, and make "
          "its standbys",
          record_.data_directory));
    if (phase == UpgradePhase::rehearse)
      steps.emplace_back(
          "compare the schemas, and the rows of every table; writers of a busy table wait for a "
          "moment");
    if (phase == UpgradePhase::finish)
      steps.insert(
          steps.end(),
          {fmt::format(
               "REMOVE the data of PostgreSQL {} from every node, and with them the way back",
               record_.from),
           "update the extensions, and run site.yml"});
    if (phase == UpgradePhase::cancel)
      steps.push_back(fmt::format(
          "remove {} and all else that the upgrade has made, except packages, and run site.yml",
          record_.data_directory));
  }

  const UpgradeWish& wish_;
  const UpgradeAnswers& answers_;
  Evidence evidence_;
  UpgradeRecord record_;
  bool is_open_;
};

bool is_switching(const UpgradeAnswers& answers) {
  const auto record = open_upgrade(answers);
  return record && record->stage == UpgradeStage::switching;
}

model::Precondition agents_answer(const UpgradeSituation& situation) {
  std::vector<std::string> failures;
  for (const auto& node : situation.cluster.nodes)
    if (const auto& answer = situation.answers.at(static_cast<std::size_t>(node.id));
        !answer && node.name != situation.wish.lost)
      failures.push_back(node.name + ": " + answer.error().what);
  return holds_unless("upgrade.agents", fmt::format("{}", fmt::join(failures, "; ")), {},
                      is_switching(situation.answers)
                          ? "start the node; if it is lost for good, add --lost and its name"
                          : "");
}

std::string objection_to_loss(const UpgradeSituation& situation) {
  const auto& name = situation.wish.lost;
  const auto* node = situation.cluster.find(name);
  if (node == nullptr) return "the inventory has no node " + name;
  if (!is_switching(situation.answers)) return "no switch was cut off";
  const auto id = static_cast<std::size_t>(node->id);
  return situation.answers.at(id) || situation.reports.nodes.at(id) ? name + " answers" : "";
}

}  // namespace

std::string path_for_version(const std::string& path, int from, int to) {
  const std::string part = fmt::format("/{}/", from);
  const auto at = (path + "/").rfind(part);
  if (at == std::string::npos) return fmt::format("{}-{}", path, to);
  return fmt::format("{}/{}{}", path.substr(0, at), to, path.substr(at + part.size() - 1));
}

std::optional<UpgradeRecord> wanted_upgrade(const UpgradeWish& wish,
                                            const UpgradeAnswers& answers) {
  if (auto open = open_upgrade(answers)) {
    open->lost = wish.lost;
    open->may_lose_slots = wish.allow_slot_loss;
    return open;
  }
  const auto answer =
      std::ranges::find_if(answers, [](const auto& each) { return each.has_value(); });
  if (answer == answers.end() || wish.to <= (*answer)->serving) return std::nullopt;
  const auto& now = **answer;
  return UpgradeRecord{
      .from = now.serving,
      .to = wish.to,
      .serving = now.serving,
      .leaving = now.serving,
      .port = wish.port == 0 ? kPortBeside : wish.port,
      .online = wish.online,
      .links = !wish.online && !wish.copies,
      .data_directory = wish.data_directory.empty()
                            ? path_for_version(now.data_directory, now.serving, wish.to)
                            : wish.data_directory,
      .archive_directory = path_for_version(now.archive_directory, now.serving, wish.to)};
}

bool needs_check(UpgradePhase phase, const UpgradeRecord& record) {
  if (is_an_end(phase) || record.stage == UpgradeStage::switching) return false;
  return record.online || (phase != UpgradePhase::back && !record.is_switched());
}

// An upgrade can end while a node is lost: site.yml must be able to replace it.
UpgradePlan plan_upgrade(const UpgradeSituation& situation) {
  const auto& wish = situation.wish;
  UpgradePlan plan{.proposal = {.command = "upgrade", .cluster = situation.cluster.name}};
  auto& proposal = plan.proposal;
  const bool is_open = open_upgrade(situation.answers).has_value();
  const bool ends = is_an_end(wish.phase);
  if (!wish.lost.empty())
    proposal.preconditions.push_back(holds_unless("upgrade.lost", objection_to_loss(situation)));
  if (!ends || !is_open) proposal.preconditions.push_back(agents_answer(situation));
  if (!proposal.allowed()) return plan;
  const auto record = wanted_upgrade(wish, situation.answers);
  if (!is_open && (ends || wish.phase == UpgradePhase::back)) {
    proposal.nothing_to_do = "no upgrade is open";
  } else if (record) {
    UpgradePlanner(situation, *record).plan(plan);
  } else {
    const int serving = situation.answers.front()->serving;
    if (wish.to == serving)
      proposal.nothing_to_do = fmt::format("the cluster runs PostgreSQL {} already", serving);
    else
      proposal.preconditions.push_back(
          holds_unless("upgrade.supported", fmt::format("they run PostgreSQL {}", serving)));
  }
  return plan;
}

}  // namespace pgmahout::decide
