#pragma once

#include <string>

namespace pgmahout::model {

/// The name of the record in the state directory of a fenced node.
inline constexpr const char* kFenceRecord = "fence.json";

/// Why a node is fenced. Its server does not start while the record exists, with two exceptions:
/// - isolated: the gate starts it as primary again once it knows that no node was promoted.
/// - released: it starts once every other node has confirmed that.
struct Fence {
  std::string reason;
  std::string operation;  ///< id of the operation that fenced it
  std::string since;      ///< wall clock, for people
  bool isolated = false;  ///< the primary fenced itself because it was cut off
  bool released = false;  ///< no node replaced it: it may start when all others confirm that
  bool held = false;      ///< the user wants it down: nothing starts it until the user releases it
  bool gives_way =
      false;  ///< its data will be replaced by the next primary's, whatever they contain
  /// Its WAL is not what its timeline's number says, so only a new copy makes it a standby.
  bool needs_copy = false;
  /// Its server makes no progress with these data, so the next rejoin copies them afresh.
  bool is_stuck = false;

  /// Whether its server may start again only as a standby.
  [[nodiscard]] bool keeps_down() const { return held || needs_copy || (!isolated && !released); }
};

/// The record's text.
[[nodiscard]] std::string to_text(const Fence& fence);

/// Its reason, or a stand-in if the record has none. It is never empty.
[[nodiscard]] std::string to_string(const Fence& fence);

/// Reads what to_text() wrote. An unreadable record still counts as a fence.
[[nodiscard]] Fence parse_fence(const std::string& text);

}  // namespace pgmahout::model
