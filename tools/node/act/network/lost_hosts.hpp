#pragma once

#include <set>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Timeout for a host that the guard considers unreachable: if it were back, it would answer
/// immediately.
inline constexpr ports::Duration kLostHostTimeout{300};

/// The nodes whose hosts the local guard last recorded as unreachable. The guard may have exited
/// since, so a wrong answer must cost the caller nothing but time.
[[nodiscard]] std::set<int> lost_hosts(const Context& context);

/// Records them for all processes on this node. The record survives a restart of the guard.
[[nodiscard]] model::Result<void> note_lost_hosts(const Context& context,
                                                  const std::set<int>& lost);

}  // namespace pgmahout::act
