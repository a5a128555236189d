#pragma once

#include <string>

namespace pgmahout::model {

/// The name of the record in the state directory of a node.
inline constexpr const char* kPauseRecord = "paused.json";

/// Automatic failover is paused on this node while the record exists. Fencing, repair and manual
/// failovers still work.
struct Pause {
  std::string reason;
  std::string since;  ///< wall clock, for people

  bool operator==(const Pause&) const = default;
};

/// The record's text.
[[nodiscard]] std::string to_text(const Pause& pause);

/// "since WHEN: REASON", with the parts that the record has.
[[nodiscard]] std::string to_string(const Pause& pause);

/// Reads what to_text() wrote. An unreadable record still counts as a pause.
[[nodiscard]] Pause parse_pause(const std::string& text);

}  // namespace pgmahout::model
