#include "model/pause_record.hpp"

#include "model/json.hpp"

namespace pgmahout::model {

std::string to_text(const Pause& pause) {
  return to_line({{"reason", pause.reason}, {"since", pause.since}}) + "\n";
}

std::string to_string(const Pause& pause) {
  return (pause.since.empty() ? "" : "since " + pause.since + ": ") +
         (pause.reason.empty() ? "no reason is noted" : pause.reason);
}

Pause parse_pause(const std::string& text) {
  const auto record = parse_json(text);
  if (!record.is_object()) return {.reason = "the record cannot be read"};
  return {.reason = field<std::string>(record, "reason", ""),
          .since = field<std::string>(record, "since", "")};
}

}  // namespace pgmahout::model
