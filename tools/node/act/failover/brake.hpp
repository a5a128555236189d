#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

// Load that stalls one primary stalls the next. After two changes of primary within ten minutes, a
// silent primary therefore gets more time. The brake only delays a failover.

/// Notes when this node's WAL begins a new timeline. The note outlives the service, and no reboot.
struct ChangeCounter {
  const Context& context;

  void poll() const;
};

/// The further time that a silent primary gets now; mostly none.
[[nodiscard]] ports::Duration brake_time(const Context& context);

/// If the lost primary is silent, waits that long for a node that accepts writes. Error refused:
/// the lost primary is back.
[[nodiscard]] model::Result<void> wait_for_brake(const Context& context, const model::Node& lost);

}  // namespace pgmahout::act
