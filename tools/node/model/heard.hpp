#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace pgmahout::model {

/// The record's name. It is stored next to the server's socket, where SELinux lets the server read
/// it and a reboot removes it.
inline constexpr const char* kHeardRecord = ".pgmahout-heard";

/// When a standby last heard from its primary, as its guard records continuously. Times are
/// milliseconds since boot, so that a step of the wall clock cannot look like a long silence.
struct Heard {
  std::int64_t written = 0;  ///< when this was noted
  std::int64_t last = 0;     ///< when the primary was last heard
  bool receiving = false;    ///< a WAL receiver ran

  bool operator==(const Heard&) const = default;
};

/// The record's text.
[[nodiscard]] std::string to_text(const Heard& heard);

/// Milliseconds for which the primary has been silent at that uptime. nullopt if the record is
/// stale or unreadable, or if a WAL receiver was running (the caller queries the receiver then).
[[nodiscard]] std::optional<std::int64_t> silence_by(const std::string& record,
                                                     std::int64_t uptime);

/// The same, also if a WAL receiver was running. That receiver may have heard the primary after the
/// record was written, so this is only an upper limit. No promotion may rest on it.
[[nodiscard]] std::optional<std::int64_t> longest_silence_by(const std::string& record,
                                                             std::int64_t uptime);

}  // namespace pgmahout::model
