#pragma once

#include <functional>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Promotes the standby behind that session, and runs `meanwhile` once the request is sent. The
/// answer to the request may be lost, so the server is polled. Error kinds:
/// - failed: the promotion did not begin, or a restart dropped it;
/// - incomplete: the server is still in recovery, or stays down.
[[nodiscard]] model::Result<void> promote(const Context& context, ports::SqlSession& standby,
                                          const model::Node& node,
                                          const std::function<void()>& meanwhile);

/// Removes the standby settings, and marks the timeline as made by a failover. Returns the new
/// primary's history.
[[nodiscard]] model::Result<model::TimelineHistory> settle_as_primary(const Context& context,
                                                                      const model::Node& node);

}  // namespace pgmahout::act
