#pragma once

#include "act/rejoin/marker.hpp"
#include "decide/rejoin.hpp"

namespace pgmahout::act::rejoin {

/// All facts that a rejoin decides on, gathered at about the same time.
struct Sight {
  decide::RejoinFacts facts;
  Diverged diverged;           ///< of a stopped node
  std::optional<Lost> before;  ///< recorded by an interrupted rewind
};

/// Inspects this node first and the primary second, so that a standby never appears ahead of its
/// primary.
[[nodiscard]] model::Result<Sight> look(const Context& context, const model::Node& primary);

}  // namespace pgmahout::act::rejoin
