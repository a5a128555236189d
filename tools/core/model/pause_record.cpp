#include "model/pause_record.hpp"

#include "model/json.hpp"
#include "model/migrations.hpp"

namespace pgmahout::model {

std::string to_text(const Pause& pause) {
  return to_line({{"reason", pause.reason}, {"since", pause.since}, {"owner", pause.owner}}) + "\n";
}

std::string to_string(const Pause& pause) {
  return (pause.since.empty() ? "" : "since " + pause.since + ": ") +
         (pause.reason.empty() ? "no reason is noted" : pause.reason);
}

Pause parse_pause(const std::string& text) {
  auto stored = parse_json(text);
  if (!stored.is_object()) return {.reason = "the record cannot be read"};
  const auto record = migrated_pause(std::move(stored));
  return {.reason = field<std::string>(record, "reason", ""),
          .since = field<std::string>(record, "since", ""),
          .owner = field<std::string>(record, "owner", kByPerson)};
}

}  // namespace pgmahout::model
