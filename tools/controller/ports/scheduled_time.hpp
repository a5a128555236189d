#pragma once

#include <chrono>
#include <stop_token>
#include <string>

#include "model/error.hpp"
#include "ports/clock.hpp"

// Times of day that the user specifies.
namespace pgmahout::ports {

using WallTime = std::chrono::system_clock::time_point;

/// Parses a local time: "HH:MM" (its next occurrence) or "YYYY-MM-DDTHH:MM", which must not be in
/// the past. Errors: usage.
[[nodiscard]] model::Result<WallTime> moment_named(const std::string& name, const Clock& clock);

/// "2026-03-01 03:30", local time.
[[nodiscard]] std::string in_words(WallTime moment);

/// Waits until that wall-clock time. Errors: interrupted; refused if it passed more than a minute
/// ago, because the user may rely on nothing happening later.
[[nodiscard]] model::Result<void> wait_for(WallTime moment, Clock& clock,
                                           const std::stop_token& stop);

}  // namespace pgmahout::ports
