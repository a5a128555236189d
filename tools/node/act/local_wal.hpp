#pragma once

#include "model/control_data.hpp"
#include "model/wal_position.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// The history of that timeline in the local data directory. Timeline 1 has no file, and a missing
/// file means an unknown history.
[[nodiscard]] model::TimelineHistory local_history(const Context& context,
                                                   model::Timeline timeline);

/// The timeline of this node's last WAL. The control file may not know it yet.
[[nodiscard]] model::Timeline newest_timeline(const Context& context,
                                              const model::ControlData& control);

/// The end of the stopped local server's WAL on that history's timeline.
[[nodiscard]] model::Lsn local_wal_end(const Context& context, const model::ControlData& control,
                                       const model::TimelineHistory& history);

/// The same on its newest timeline.
[[nodiscard]] model::WalPosition newest_wal_end(const Context& context,
                                                const model::ControlData& control);

}  // namespace pgmahout::act
