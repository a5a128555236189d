#include "model/pause_record.hpp"

#include "model/json.hpp"

namespace pgmahout::model {

std::string owner_by_reason(const std::string& reason) {
  if (reason == "the primary restarts in place") return kByRestart;
  if (reason.starts_with("the cluster goes back to ")) return kByRestore;
  if (reason == "PostgreSQL changes its major version") return kByUpgrade;
  if (reason == "the cluster moves to Kubernetes") return kByMove;
  if (reason == "site.yml restarts the primary for its new parameters") return kBySite;
  return kByPerson;
}

std::string to_text(const Pause& pause) {
  return to_line({{"reason", pause.reason}, {"since", pause.since}, {"owner", pause.owner}}) + "\n";
}

std::string to_string(const Pause& pause) {
  return (pause.since.empty() ? "" : "since " + pause.since + ": ") +
         (pause.reason.empty() ? "no reason is noted" : pause.reason);
}

Pause parse_pause(const std::string& text) {
  const auto record = parse_json(text);
  if (!record.is_object()) return {.reason = "the record cannot be read"};
  const auto reason = field<std::string>(record, "reason", "");
  return {.reason = reason,
          .since = field<std::string>(record, "since", ""),
          .owner = field(record, "owner", owner_by_reason(reason))};
}

}  // namespace pgmahout::model
