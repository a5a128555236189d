#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/system_identifier.hpp"

namespace pgmahout::decide {

/// When the cluster was created, in seconds since 1970. initdb stores that in the upper half of the
/// system identifier.
[[nodiscard]] std::int64_t made_at(const model::SystemIdentifier& cluster);

/// The newest of these clusters that was created before `present`. Kind refused: there is none.
[[nodiscard]] model::Result<std::string> made_before(const std::vector<std::string>& clusters,
                                                     const std::string& present);

}  // namespace pgmahout::decide
