#pragma once

#include <string>
#include <vector>

#include "node/act/upgrade/upgrade_record.hpp"

namespace pgmahout::act::upgrade {

/// The last error of this node's server beside, as "; its last error: ...". Empty if it has none.
[[nodiscard]] std::string last_error_beside(const Context& context);

/// Status shows these: an open upgrade, and a copy that has stopped following.
[[nodiscard]] std::vector<model::Trouble> troubles(const Context& context);

}  // namespace pgmahout::act::upgrade
