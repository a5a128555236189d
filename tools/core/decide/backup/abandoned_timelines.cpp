#include "decide/backup/abandoned_timelines.hpp"

#include <fmt/format.h>

#include <sstream>

namespace pgmahout::decide {

namespace {

constexpr std::string_view kGivenUp = "# pgmahout gave up (cluster, timeline, time):";

}  // namespace

std::optional<model::Timeline> timeline_of(const std::vector<AbandonedTimeline>& ways,
                                           const std::string& cluster, std::int64_t moment) {
  const AbandonedTimeline* first = nullptr;
  for (const auto& way : ways)
    if (way.cluster == cluster && moment < way.at && (first == nullptr || way.at < first->at))
      first = &way;
  return first == nullptr ? std::nullopt : std::optional(first->timeline);
}

std::string with_given_up(std::string history, const std::vector<AbandonedTimeline>& ways) {
  for (const auto& way : ways) {
    const auto line =
        fmt::format("{} {} {} {}\n", kGivenUp, way.cluster, way.timeline.number, way.at);
    if (!history.contains(line)) history.insert(0, line);
  }
  return history;
}

std::vector<AbandonedTimeline> given_up_in(const std::string& history) {
  std::vector<AbandonedTimeline> ways;
  std::istringstream lines(history);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(kGivenUp)) continue;
    std::istringstream words(line.substr(kGivenUp.size()));
    if (AbandonedTimeline way; words >> way.cluster >> way.timeline.number >> way.at)
      ways.push_back(way);
  }
  return ways;
}

}  // namespace pgmahout::decide
