#include "controller/report/drill_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

namespace pgmahout::report {

namespace {

std::string loss_of(const model::DrillRound& round) {
  const auto lost = model::lost_numbers(round);
  if (lost == 0 && round.doubled.empty()) return "none was lost or duplicated";
  return fmt::format("{} lost, {} duplicated", lost, round.doubled.size());
}

std::string beside(const model::DrillRound& round) {
  if (round.two_writers == 0) return "no split brain";
  return fmt::format("{} commits with two writable nodes", round.two_writers);
}

}  // namespace

std::string seconds(std::int64_t milliseconds) {
  return fmt::format("{:.2f} s", static_cast<double>(milliseconds) / 1000);
}

std::string signed_seconds(std::int64_t milliseconds) {
  return fmt::format("{:+.2f} s", static_cast<double>(milliseconds) / 1000);
}

std::string listed_numbers(const std::vector<std::int64_t>& numbers) {
  constexpr std::size_t kShown = 10;
  std::string text;
  for (std::size_t index = 0; index < std::min(numbers.size(), kShown); ++index)
    text += (index == 0 ? "" : ", ") + std::to_string(numbers[index]);
  if (numbers.size() > kShown) text += fmt::format(" and {} more", numbers.size() - kShown);
  return text;
}

std::vector<model::DrillStep> in_order(std::vector<model::DrillStep> steps) {
  std::ranges::stable_sort(steps, {}, [](const model::DrillStep& step) {
    return step.at_ms.value_or(std::numeric_limits<std::int64_t>::max());
  });
  return steps;
}

std::string sentence_of(const model::DrillRound& round) {
  return fmt::format(
      "no write was acknowledged for {}{}; {} were acknowledged, {} refused and {} unknown; "
      "{}; {}{}",
      seconds(round.gap.length_ms()), round.gap.open ? ", and writes had not resumed" : "",
      round.acknowledged, round.refused, round.unknown, loss_of(round), beside(round),
      round.healthy ? "" : "; the cluster did not become healthy again");
}

std::string conclusion_of(const model::DrillReport& report) {
  if (report.error)
    return "ended early: " + report.error->what +
           (report.error->hint.empty() ? "" : "; " + report.error->hint);
  const auto passed = std::ranges::count_if(report.rounds, &model::DrillRound::has_passed);
  if (static_cast<std::size_t>(passed) == report.rounds.size())
    return "all rounds passed: nothing was lost or duplicated, and there was no split brain";
  return fmt::format("{} of {} rounds failed",
                     report.rounds.size() - static_cast<std::size_t>(passed), report.rounds.size());
}

}  // namespace pgmahout::report
