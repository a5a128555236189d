#pragma once

#include <string>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// The history of that timeline in the local data directory. Timeline 1 has no file, and a missing
/// file means an unknown history.
[[nodiscard]] model::TimelineHistory local_history(const Context& context,
                                                   model::Timeline timeline);

/// The end of the stopped local server's WAL on that history's timeline.
[[nodiscard]] model::Lsn local_wal_end(const Context& context, const model::ControlData& control,
                                       const model::TimelineHistory& history);

/// Fences a node that went back in time. It returns only as a new copy.
[[nodiscard]] model::Result<void> fence_as_outdated(const Context& context,
                                                    const std::string& reason);

/// Does that to the running local primary, if the observation shows a standby with more of its WAL.
/// A snapshot that includes the memory passes no gate.
void stop_if_gone_back(const Context& context, const model::Observation& seen);

/// The timeline of this node's last WAL. The control file may not know it yet.
[[nodiscard]] model::Timeline newest_timeline(const Context& context,
                                              const model::ControlData& control);

}  // namespace pgmahout::act
