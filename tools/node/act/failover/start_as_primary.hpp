#pragma once

#include <functional>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The caller's own work around the promotion.
struct AroundPromotion {
  std::function<model::Result<void>()> before;
  std::function<model::Result<void>()> after;
};

/// Starts the stopped standby of this node while the manager is paused, and promotes it as soon as
/// it answers. Its commits wait for the other nodes.
[[nodiscard]] model::Result<void> start_as_primary(const Context& context,
                                                   const AroundPromotion& work);

/// settle_as_primary() on this node, until it succeeds. Clients are writing by now, so an error is
/// of kind incomplete.
[[nodiscard]] model::Result<model::TimelineHistory> settle_here(const Context& context);

}  // namespace pgmahout::act
