#pragma once

#include "model/control_data.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// A hot standby does not start with a lower max_connections (and similar limits) than its primary
/// had. After such a value is lowered, the standby would stay down until the primary has restarted.
/// Before a start as standby, this writes the needed values to postgresql.auto.conf, and removes
/// them once they are not needed. Parameters that the user set by ALTER SYSTEM stay.
void keep_standby_limits(const Context& context, const model::ControlData& control,
                         bool as_standby);

/// Removes those values from a running standby. It then reports the parameters as pending a
/// restart, and its clones do not inherit the values.
[[nodiscard]] model::Result<void> release_standby_limits(const Context& context);

}  // namespace pgmahout::act
