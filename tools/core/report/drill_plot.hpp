#pragma once

#include <string>
#include <string_view>

#include "model/drill.hpp"

namespace pgmahout::report {

/// The text with HTML's special characters escaped.
[[nodiscard]] std::string escaped(std::string_view text);

/// An SVG chart of one round: the holder of the virtual IP, each node's role, and the acknowledged
/// writes per 0.1 s, with marks for the fault and the recovery.
[[nodiscard]] std::string drill_plot(const model::DrillRound& round);

}  // namespace pgmahout::report
