#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "decide/rule_book.hpp"

namespace pgmahout::decide {

/// A log message of PostgreSQL that identifies a problem. If the server logs in another language,
/// only the SQLSTATE can match, and only if log_line_prefix has %e.
struct KnownMessage {
  DiagnosisId diagnosis;
  std::string_view sqlstate;  ///< empty: it has none of its own
  std::string_view text;      ///< a part of it in English
  std::string_view also;      ///< another part that follows it; empty: none
};

/// Why a standby receives nothing.
[[nodiscard]] std::span<const KnownMessage> streaming_messages();
/// Why a server does not start, or has stopped.
[[nodiscard]] std::span<const KnownMessage> starting_messages();
/// Why the whole server restarted or exited.
[[nodiscard]] std::span<const KnownMessage> crash_messages();
/// What delays replay.
[[nodiscard]] std::span<const KnownMessage> replay_messages();

/// A known message in a log, with its line.
struct FoundMessage {
  DiagnosisId diagnosis;
  std::string line;
};

/// The last line with a known message, unless a later line contains `well_again`: a log also shows
/// problems that are long over.
[[nodiscard]] std::optional<FoundMessage> last_message(const std::vector<std::string>& lines,
                                                       std::span<const KnownMessage> known,
                                                       std::string_view well_again);

/// The time at the start of the text ("2026-03-01 12:00:00", or with a T) in seconds since 1970,
/// read as UTC; nothing if there is none.
[[nodiscard]] std::optional<std::int64_t> seconds_of(std::string_view text);

}  // namespace pgmahout::decide
