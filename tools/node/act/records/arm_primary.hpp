#pragma once

#include <optional>

#include "model/node_state.hpp"
#include "model/primary_record.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

using model::PrimaryRecord;

/// The record, or nothing. A malformed record counts as none.
[[nodiscard]] model::Result<std::optional<PrimaryRecord>> read_primary_record(
    const Context& context);

/// Writes the record and then standby.signal, unless they are up to date. The server must be out of
/// recovery: it then ignores the signal until its next start.
[[nodiscard]] model::Result<void> arm_primary(const Context& context, const PrimaryRecord& record);

/// Removes the record when this node is deliberately made a standby.
[[nodiscard]] model::Result<void> forget_primary(const Context& context);

/// Whether the running local server was recorded as primary on its current timeline.
[[nodiscard]] bool has_led(const Context& context, const model::ServerState& server);

/// decide::was_primary() with this node's own record and files.
[[nodiscard]] bool is_noted_as_primary(const Context& context, const model::ControlData& control);

}  // namespace pgmahout::act
