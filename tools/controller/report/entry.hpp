#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "controller/report/text_style.hpp"
#include "model/cluster_status.hpp"
#include "model/verification.hpp"

namespace pgmahout::report {

/// Selects the colour of a mark.
enum class Tone : std::uint8_t { good, quiet, warning, bad };

/// The word at the start of an entry.
struct Mark {
  std::string_view word;
  Tone tone = Tone::good;
};

[[nodiscard]] Mark mark_of(model::Severity severity);
[[nodiscard]] Mark mark_of(model::Verdict verdict);

/// A finding, a diagnosis, a check or a precondition, as all commands print it:
///
///     mark  label  what
///           - evidence
///           explanation
///           > next
struct Entry {
  Mark mark;
  std::string label;  ///< optional, padded by the caller; gets its own line if `what` does not fit
  std::string what;
  std::vector<std::string> evidence;
  std::vector<std::string> explanation;
  std::string next;
};

/// The entry's lines, wrapped and indented by `margin`, which must be wider than the mark.
[[nodiscard]] std::string entry_text(const Entry& entry, std::size_t margin,
                                     const TextStyle& style);

/// The text in the tone's colour, if the style allows colours.
[[nodiscard]] std::string in_tone(std::string_view text, Tone tone, const TextStyle& style);

/// The margin for the marks of severities: the longest and two blanks.
inline constexpr std::size_t kSeverityMargin = 10;

/// Of lines that say the same after "NODE: ", only the first stays. It then names all their nodes.
[[nodiscard]] std::vector<std::string> once_for_all_nodes(const std::vector<std::string>& lines);

}  // namespace pgmahout::report
