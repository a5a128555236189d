#pragma once

#include <set>
#include <string>

#include "controller/inventory/document.hpp"

namespace pgmahout::inventory {

/// The YAML text without variables unrelated to pgmahout and Ansible; their names are added to
/// `passed_over`. This saves time: the parser reads about 4 MB a second, and a shared inventory can
/// be larger. Line numbers are preserved. A variable with an anchor is kept, and so is everything
/// after the first unsupported construct.
[[nodiscard]] std::string skimmed(const Document& document, std::set<std::string>& passed_over);

}  // namespace pgmahout::inventory
