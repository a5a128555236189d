#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Promotes the standby behind that session, and runs `meanwhile` once the request is sent. The
/// answer to the request may be lost, so the server is polled. Its replay counts as progress.
/// Error kinds:
/// - failed: the promotion did not begin, or a restart dropped it;
/// - incomplete: the server is still in recovery, or stays down.
[[nodiscard]] model::Result<void> promote(const Context& context, ports::SqlSession& standby,
                                          const model::Node& node,
                                          const std::function<void()>& meanwhile,
                                          const nlohmann::json* record = nullptr);

/// On a node whose promotion has outlasted the failover that ordered it: settles the server as
/// primary, and writes the `record` that promote() was given into the journal.
[[nodiscard]] model::Result<void> finish_promotion(const Context& context);

/// Removes the standby settings, and marks the timeline as made by a failover. Returns the new
/// primary's history.
[[nodiscard]] model::Result<model::TimelineHistory> settle_as_primary(const Context& context,
                                                                      const model::Node& node);

}  // namespace pgmahout::act
