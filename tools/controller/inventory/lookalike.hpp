#pragma once

#include <string>
#include <string_view>

#include "controller/inventory/diagnostics.hpp"

namespace pgmahout::inventory {

/// Warns about a variable that looks like a setting with a misspelt prefix: Pgmahout_vip,
/// pgmahout-vip, pgmahuot_vip.
void warn_of_lookalike(const settings::Entry& variable, Diagnostics& diagnostics);

/// Describes the first invisible or look-alike character, as pasted from web pages and word
/// processors: "a no-break space (U+00A0)". Empty if there is none.
[[nodiscard]] std::string lookalike_in(std::string_view text);

}  // namespace pgmahout::inventory
