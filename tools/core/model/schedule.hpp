#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pgmahout::model {

/// Days of the week and a time of day, e.g. "Mon..Sat 01:00".
struct Schedule {
  std::uint8_t days = 0;  ///< one bit per day, bit 0 is Sunday; 0: never
  int minute = 0;         ///< of the day

  bool operator==(const Schedule&) const = default;
};

/// Reads "Sun 01:00", "Mon..Sat 01:00", "Wed,Sat 23:30", "daily 01:00" and "never"; nothing for any
/// other text.
[[nodiscard]] std::optional<Schedule> parse_schedule(std::string_view text);

/// The inverse of parse_schedule().
[[nodiscard]] std::string to_string(const Schedule& schedule);

/// The latest scheduled time up to `now`; nullopt for "never". Both are wall-clock minutes since
/// 1970.
[[nodiscard]] std::optional<std::int64_t> last_moment(const Schedule& schedule, std::int64_t now);

}  // namespace pgmahout::model
