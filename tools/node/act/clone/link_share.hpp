#pragma once

#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act::clone {

/// A --max-rate for a copy that nobody has asked for: half of what the link from the primary
/// carries now. Empty, which is no limit, if commits are waiting for this copy or the link cannot
/// be measured.
[[nodiscard]] std::string rate_beside_commits(const Context& context, const model::Node& primary);

}  // namespace pgmahout::act::clone
