#pragma once

#include <optional>

#include "model/node_state.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Lets a node know after a crash that it was primary. Its data directory cannot tell: it always
/// contains standby.signal, in case the server is started without the gate.
struct PrimaryRecord {
  model::SystemIdentifier system_identifier;
  model::Timeline timeline;

  bool operator==(const PrimaryRecord&) const = default;
};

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

/// Whether the stopped local server last ran as primary, by its record and control file. False if
/// it has been recreated since, or has moved on to another node's timeline.
[[nodiscard]] bool was_primary(const PrimaryRecord& record, const model::ControlData& control,
                               bool is_fresh_copy);

/// was_primary() with this node's own record and files.
[[nodiscard]] bool is_noted_as_primary(const Context& context, const model::ControlData& control);

}  // namespace pgmahout::act
