#include "decide/backup/given_up.hpp"

namespace pgmahout::decide {

std::optional<model::Timeline> timeline_of(const std::vector<GivenUp>& ways,
                                           const std::string& cluster, std::int64_t moment) {
  const GivenUp* first = nullptr;
  for (const auto& way : ways)
    if (way.cluster == cluster && moment < way.at && (first == nullptr || way.at < first->at))
      first = &way;
  return first == nullptr ? std::nullopt : std::optional(first->timeline);
}

}  // namespace pgmahout::decide
