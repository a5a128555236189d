#pragma once

#include <string>
#include <vector>

#include "decide/failover_decision.hpp"

namespace pgmahout::act {

/// Parses the arguments that Pgpool-II passes to failover_command and follow_primary_command: %d %h
/// %p %D %m %H %M %P %r %R (%N %S are ignored). Numbers have a leading blank; unknown strings are
/// empty.
[[nodiscard]] model::Result<decide::PgpoolCall> parse_pgpool_call(
    const std::vector<std::string>& arguments);

}  // namespace pgmahout::act
