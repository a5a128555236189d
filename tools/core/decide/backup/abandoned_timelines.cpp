#include "decide/backup/abandoned_timelines.hpp"

#include <fmt/format.h>

#include <sstream>

namespace pgmahout::decide {

namespace {

constexpr std::string_view kGivenUp = "# pgmahout gave up (cluster, timeline, time):";

}  // namespace

std::optional<model::Timeline> timeline_of(const std::vector<AbandonedTimeline>& timelines,
                                           const std::string& cluster, std::int64_t moment) {
  const AbandonedTimeline* first = nullptr;
  for (const auto& abandoned : timelines)
    if (abandoned.cluster == cluster && moment < abandoned.at &&
        (first == nullptr || abandoned.at < first->at))
      first = &abandoned;
  return first == nullptr ? std::nullopt : std::optional(first->timeline);
}

std::string with_given_up(std::string history, const std::vector<AbandonedTimeline>& timelines) {
  for (const auto& abandoned : timelines) {
    const auto line = fmt::format("{} {} {} {}\n", kGivenUp, abandoned.cluster,
                                  abandoned.timeline.number, abandoned.at);
    if (!history.contains(line)) history.insert(0, line);
  }
  return history;
}

std::vector<AbandonedTimeline> given_up_in(const std::string& history) {
  std::vector<AbandonedTimeline> timelines;
  std::istringstream lines(history);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(kGivenUp)) continue;
    std::istringstream words(line.substr(kGivenUp.size()));
    if (AbandonedTimeline abandoned;
        words >> abandoned.cluster >> abandoned.timeline.number >> abandoned.at)
      timelines.push_back(abandoned);
  }
  return timelines;
}

}  // namespace pgmahout::decide
