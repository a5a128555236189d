#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// For a node without a server: refuses if its C library or ICU has another version of a collation
/// than the primary's databases use. It also refuses if the primary cannot be asked.
[[nodiscard]] model::Result<void> check_sorts_like(const Context& context,
                                                   const model::Node& primary);

}  // namespace pgmahout::act
