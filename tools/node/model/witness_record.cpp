#include "node/model/witness_record.hpp"

#include "model/json.hpp"

namespace pgmahout::model {

std::string to_text(const WitnessRecord& record) {
  auto barriers = nlohmann::json::object();
  for (const auto& [node, timeline] : record.barriers) barriers[node] = timeline.number;
  return to_line({{"cluster", to_string(record.cluster)},
                  {"segment_bytes", record.segment_bytes},
                  {"follows", record.follows},
                  {"timeline", record.timeline.number},
                  {"due", to_string(record.due)},
                  {"barriers", barriers},
                  {"freezes", record.freezes}}) +
         "\n";
}

WitnessRecord parse_witness_record(const std::string& text) {
  const auto json = parse_json(text);
  const auto cluster = parse_system_identifier(field<std::string>(json, "cluster", ""));
  const auto due = parse_lsn(field<std::string>(json, "due", ""));
  const auto segment_bytes = field<std::uint32_t>(json, "segment_bytes", 0);
  const auto barriers = json.find("barriers");
  if (!cluster || !due || segment_bytes == 0 || barriers == json.end() || !barriers->is_object())
    return {};
  WitnessRecord record{.cluster = *cluster,
                       .segment_bytes = segment_bytes,
                       .follows = field<std::string>(json, "follows", ""),
                       .timeline = {field<std::uint32_t>(json, "timeline", 0)},
                       .due = *due,
                       .freezes = field<std::uint64_t>(json, "freezes", 0)};
  for (const auto& [node, timeline] : barriers->items()) {
    const auto number = exactly<std::uint32_t>(timeline);
    if (!number) return {};
    record.barriers[node] = {*number};
  }
  return record;
}

}  // namespace pgmahout::model
