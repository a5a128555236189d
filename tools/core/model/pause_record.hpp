#pragma once

#include <string>

namespace pgmahout::model {

/// The name of the record in the state directory of a node.
inline constexpr const char* kPauseRecord = "paused.json";

// The owners of a pause. An operation ends only its own, also one that an interrupted run has left.
// These words are stored and sent, so they never change.
inline constexpr const char* kByPerson = "person";
inline constexpr const char* kByRestart = "restart";
inline constexpr const char* kByRestore = "restore";
inline constexpr const char* kByUpgrade = "upgrade";
inline constexpr const char* kByMove = "move";
inline constexpr const char* kBySite = "site";  ///< site.yml
inline constexpr const char* kByOtherSite = "other-site";

/// Automatic failover is paused on this node while the record exists. Fencing, repair and manual
/// failovers still work.
struct Pause {
  std::string reason;
  std::string since;  ///< wall clock, for people
  std::string owner = kByPerson;

  bool operator==(const Pause&) const = default;
};

/// The record's text.
[[nodiscard]] std::string to_text(const Pause& pause);

/// "since WHEN: REASON", with the parts that the record has.
[[nodiscard]] std::string to_string(const Pause& pause);

/// Reads what to_text() wrote. An unreadable record still counts as a pause.
[[nodiscard]] Pause parse_pause(const std::string& text);

}  // namespace pgmahout::model
