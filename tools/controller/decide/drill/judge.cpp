#include "controller/decide/drill/judge.hpp"

#include <algorithm>
#include <set>

#include "controller/decide/drill/drill_lanes.hpp"
#include "controller/decide/drill/ledger.hpp"

namespace pgmahout::decide {

namespace {

using model::DrillRecord;
using model::DrillRound;
using model::LedgerEntry;
using model::NodeSample;
using model::SeenRole;
using model::WriteOutcome;

std::vector<model::LostOnNode> lost_in(const DrillRecord& record, const Audit& audit) {
  std::vector<model::LostOnNode> lost;
  for (const auto& [node, rows] : audit)
    if (auto missing = missing_in(rows, record.ledger); !missing.empty())
      lost.push_back({.node = node, .numbers = std::move(missing)});
  return lost;
}

std::vector<std::int64_t> doubled_in(const Audit& audit) {
  std::set<std::int64_t> numbers;
  for (const auto& [node, rows] : audit) numbers.insert(rows.doubled.begin(), rows.doubled.end());
  return {numbers.begin(), numbers.end()};
}

std::int64_t count_of(const DrillRecord& record, WriteOutcome outcome) {
  return std::ranges::count(record.ledger, outcome, &LedgerEntry::outcome);
}

std::string primary_at_the_end(const DrillRecord& record) {
  const auto last = std::ranges::max_element(record.samples, {}, [](const NodeSample& sample) {
    return sample.role == SeenRole::primary ? sample.at_ms : std::int64_t{-1};
  });
  if (last == record.samples.end() || last->role != SeenRole::primary) return "";
  return record.nodes.at(static_cast<std::size_t>(last->node));
}

bool is_audited(const DrillRecord& record, const Audit& audit, const std::string& node) {
  return audit.contains(node) || std::ranges::contains(record.without_rows, node);
}

std::vector<std::string> remarks_of(const DrillRecord& record, const Audit& audit) {
  std::vector<std::string> remarks;
  for (std::size_t id = 0; id < record.nodes.size(); ++id) {
    const auto& name = record.nodes[id];
    const auto is_its = [&](const auto& each) { return each.node == static_cast<int>(id); };
    if (!is_audited(record, audit, name)) remarks.push_back(name + ": its rows could not be read");
    if (std::ranges::none_of(record.samples, is_its)) remarks.push_back(name + " was never seen");
  }
  if (std::ranges::none_of(record.commits,
                           [&](const auto& each) { return each.node == record.primary; }))
    remarks.push_back(
        "no commit of the primary was seen, so two writers would have gone unnoticed");
  return remarks;
}

using Moment = std::optional<std::int64_t>;

// The time of the first sample after `since` that satisfies `is`.
template <typename Is>
Moment first_seen(const DrillRecord& record, std::int64_t since, const Is& is) {
  Moment first;
  for (const NodeSample& sample : record.samples)
    if (sample.at_ms > since && is(sample) && (!first || sample.at_ms < *first))
      first = sample.at_ms;
  return first;
}

Moment new_primary(const DrillRecord& record) {
  return first_seen(record, record.broke_ms, [&](const NodeSample& sample) {
    return sample.role == SeenRole::primary && sample.node != record.primary;
  });
}

Moment vip_elsewhere(const DrillRecord& record) {
  if (record.vip_holder < 0) return std::nullopt;
  return first_seen(record, record.broke_ms, [&](const NodeSample& sample) {
    return sample.holds_vip && sample.node != record.vip_holder;
  });
}

Moment back_as_standby(const DrillRecord& record) {
  const auto promoted = new_primary(record);
  if (!promoted) return std::nullopt;
  return first_seen(record, *promoted, [&](const NodeSample& sample) {
    return sample.node == record.primary && sample.role == SeenRole::standby && sample.streams;
  });
}

Moment first_refusal(const DrillRecord& record) {
  const auto found = std::ranges::find_if(record.ledger, [&](const model::LedgerEntry& entry) {
    return entry.ended_ms > record.broke_ms && entry.outcome != model::WriteOutcome::acknowledged;
  });
  return found == record.ledger.end() ? std::nullopt : Moment(found->ended_ms);
}

using Times = std::vector<std::int64_t>;

// For an even count, the mean of the two middle values.
std::int64_t median_of(const Times& sorted) {
  const auto middle = sorted.size() / 2;
  if (sorted.size() % 2 == 1) return sorted[middle];
  return (sorted[middle - 1] + sorted[middle]) / 2;
}

void add_statistic(std::vector<model::DrillStatistic>& all, const model::DrillStep& of,
                   Times times) {
  if (times.empty()) return;
  std::ranges::sort(times);
  all.push_back({.id = of.id,
                 .what = of.what,
                 .rounds = static_cast<int>(times.size()),
                 .least = times.front(),
                 .median = median_of(times),
                 .most = times.back()});
}

Times times_of_step(const std::vector<DrillRound>& rounds, std::size_t step) {
  Times times;
  for (const auto& round : rounds)
    if (step < round.steps.size() && round.steps[step].at_ms)
      times.push_back(*round.steps[step].at_ms);
  return times;
}

}  // namespace

DrillRound judge_round(const DrillRecord& record, const Audit& audit) {
  const auto name_of = [&](int id) { return record.nodes.at(static_cast<std::size_t>(id)); };
  // Without a node's rows, its losses are unknown.
  const bool audited = std::ranges::all_of(
      record.nodes, [&](const std::string& node) { return is_audited(record, audit, node); });
  return {.broken = name_of(record.broken),
          .primary_before = name_of(record.primary),
          .primary_after = primary_at_the_end(record),
          .broke_ms = record.broke_ms,
          .fault_removed_ms = record.fault_removed_ms,
          .ended_ms = record.ended_ms,
          .gap = longest_gap(record.ledger, record.broke_ms, record.ended_ms),
          .acknowledged = count_of(record, WriteOutcome::acknowledged),
          .refused = count_of(record, WriteOutcome::refused),
          .unknown = count_of(record, WriteOutcome::unknown),
          .lost = lost_in(record, audit),
          .doubled = doubled_in(audit),
          .two_writers = two_writer_commits(record.commits),
          .steps = steps_of(record),
          .healthy = record.healthy_ms.has_value() && audited,
          .remarks = remarks_of(record, audit),
          .lanes = lanes_of(record),
          .writes = writes_by_tenth(record.ledger, record.ended_ms)};
}

std::vector<model::DrillStep> steps_of(const DrillRecord& record) {
  const auto gap = longest_gap(record.ledger, record.broke_ms, record.ended_ms);
  std::vector<model::DrillStep> steps{
      {"last_acknowledged", "last acknowledged write", gap.from_ms},
      {"refused", "first failed write", first_refusal(record)},
      {"vip_moved", "virtual IP on another node", vip_elsewhere(record)},
      {"new_primary", "new primary seen", new_primary(record)},
      {"first_acknowledged", "first acknowledged write",
       gap.open ? std::nullopt : Moment(gap.to_ms)},
      {"mended", "fault removed", record.fault_removed_ms},
      {"old_primary_back", "old primary back as standby", back_as_standby(record)},
      {"healthy", "all is well", record.healthy_ms}};
  for (auto& step : steps)
    if (step.at_ms) *step.at_ms -= record.broke_ms;
  return steps;
}

std::vector<model::DrillStatistic> statistics_of(const std::vector<DrillRound>& rounds) {
  std::vector<model::DrillStatistic> all;
  if (rounds.empty()) return all;
  Times gaps;
  for (const auto& round : rounds)
    if (!round.gap.open) gaps.push_back(round.gap.length_ms());
  add_statistic(all, {.id = "gap", .what = "gap in the writes"}, gaps);
  for (std::size_t step = 0; step < rounds.front().steps.size(); ++step)
    add_statistic(all, rounds.front().steps[step], times_of_step(rounds, step));
  return all;
}

model::DrillFigures figures_of(const model::DrillReport& report) {
  model::DrillFigures figures{.cluster = report.cluster,
                              .scenario = std::string(to_string(report.scenario)),
                              .at = report.at,
                              .rounds = static_cast<int>(report.rounds.size()),
                              .statistics = report.statistics};
  for (const auto& round : report.rounds) {
    figures.lost += lost_numbers(round);
    figures.doubled += static_cast<std::int64_t>(round.doubled.size());
    figures.two_writers += round.two_writers;
  }
  return figures;
}

}  // namespace pgmahout::decide
