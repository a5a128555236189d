#pragma once

#include <set>
#include <string>

#include "inventory/document.hpp"

namespace pgmahout::inventory {

/// The YAML text without the variables that are neither ours nor Ansible's; their names go to
/// `passed_over`. The parser reads about 4 MB a second, and a shared inventory can be larger.
/// Every line keeps its number. A variable with an anchor stays, and so does everything behind
/// the first construct that the skimmer does not know.
[[nodiscard]] std::string skimmed(const Document& document, std::set<std::string>& passed_over);

}  // namespace pgmahout::inventory
