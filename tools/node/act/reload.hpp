#pragma once

#include <string>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Reloads the configuration of PostgreSQL and, if it runs, Pgpool-II on this node. Returns the
/// PostgreSQL parameters that wait for a restart. Error invalid: PostgreSQL's configuration has
/// errors, which the message lists; the hint says whether it was reloaded.
[[nodiscard]] model::Result<std::vector<std::string>> reload(const Context& context);

}  // namespace pgmahout::act
