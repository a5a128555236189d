#include "observe/links_json.hpp"

#include "model/json.hpp"
#include "observe/json_codec.hpp"

namespace pgmahout::observe {

nlohmann::json links_to_json(const std::vector<model::Link>& links) { return links; }

model::Result<std::vector<model::Link>> links_from_json(const nlohmann::json& document) {
  return read_part<std::vector<model::Link>>(document);
}

std::string links_to_text(const std::vector<model::Link>& links, std::int64_t uptime) {
  return model::to_line({{"noted", uptime}, {"ways", links}}) + "\n";
}

std::vector<model::Link> links_from_text(const std::string& text, std::int64_t uptime) {
  constexpr std::int64_t kStale = 90'000;
  const auto record = model::parse_json(text);
  const auto noted = model::field<std::int64_t>(record, "noted", -kStale);
  if (!record.is_object() || noted > uptime || uptime - noted > kStale) return {};
  return links_from_json(record.value("ways", nlohmann::json::array()))
      .value_or(std::vector<model::Link>{});
}

}  // namespace pgmahout::observe
