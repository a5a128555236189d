#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pgmahout::model {

/// Parses "2026-12-21 14:05:00+01:00" into seconds since 1970. "T" may separate date and time, the
/// zone may be "Z", and the seconds are optional. nullopt for any other text. The zone is required,
/// because hosts in different zones would read different times.
[[nodiscard]] std::optional<std::int64_t> parse_moment(std::string_view text);
/// The fraction of a second that parse_moment() leaves out, such as ".658392"; empty: none.
[[nodiscard]] std::string fraction_in(std::string_view moment);

/// Formats as "2026-12-21 13:05:00Z", which parse_moment() reads.
[[nodiscard]] std::string moment_in_words(std::int64_t seconds);

}  // namespace pgmahout::model
