#include "model/fence_record.hpp"

#include "model/json.hpp"

namespace pgmahout::model {

std::string to_text(const Fence& fence) {
  nlohmann::json record{{"reason", fence.reason},      {"operation", fence.operation},
                        {"since", fence.since},        {"isolated", fence.isolated},
                        {"released", fence.released},  {"held", fence.held},
                        {"gives_way", fence.gives_way}};
  if (fence.needs_copy) record["needs_copy"] = true;
  if (fence.is_stuck) record["is_stuck"] = true;
  return to_line(record) + "\n";
}

std::string to_string(const Fence& fence) {
  return fence.reason.empty() ? "no reason is noted" : fence.reason;
}

Fence parse_fence(const std::string& text) {
  try {
    const auto record = nlohmann::json::parse(text);
    return {.reason = record.value("reason", ""),
            .operation = record.value("operation", ""),
            .since = record.value("since", ""),
            .isolated = record.value("isolated", false),
            .released = record.value("released", false),
            .held = record.value("held", false),
            .gives_way = record.value("gives_way", false),
            .needs_copy = record.value("needs_copy", false),
            .is_stuck = record.value("is_stuck", false)};
  } catch (const nlohmann::json::exception&) {
    return {.reason = "its record cannot be read", .operation = "", .since = ""};
  }
}

}  // namespace pgmahout::model
