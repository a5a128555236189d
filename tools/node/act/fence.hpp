#pragma once

#include <nlohmann/json.hpp>
#include <optional>

#include "model/fence_record.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

using model::Fence;

/// The result of fencing a node.
struct FenceOutcome {
  bool was_running = false;
  bool was_fenced = false;                ///< already fenced, other than for being cut off
  std::optional<model::WalPosition> end;  ///< end of its WAL, if it was shut down cleanly
};

/// Parses the answer of a fenced node's agent. A missing or malformed field must prove nothing, so
/// the defaults are: already fenced, end of WAL unknown.
[[nodiscard]] FenceOutcome outcome_from_json(const nlohmann::json& answer);

/// Fences this node. Writes the fence record and standby.signal first, so that a start in the
/// meantime cannot bring up a primary, then stops the server. An orderly stop that stands still
/// for half of the time is followed by an immediate stop. Error no_answer: the server may still be
/// running.
///
/// If the record cannot be written, an orderly stop is not attempted. An immediate stop is carried
/// out, and the error is still returned.
[[nodiscard]] model::Result<FenceOutcome> fence(const Context& context, const Fence& fence,
                                                ports::StopMode mode);

/// Only writes the record, for a caller inside the server's unit, which a stop would end.
[[nodiscard]] model::Result<void> note_fence(const Context& context, const Fence& fence);

/// Fences this node at the user's request. Neither a failover nor the guard lifts this fence, and
/// the node does not become a standby before let_go(). A node that accepts writes is stopped
/// (immediately) only if `beside`, the second writable node that the user saw (null: none), still
/// accepts writes too. Errors: refused otherwise; those of fence().
[[nodiscard]] model::Result<void> hold(const Context& context, const std::string& reason,
                                       const model::Node* beside);

/// Ends a hold(). The fence itself stays, as after a failover, so the node returns as a standby.
/// Returns whether the node was held.
[[nodiscard]] model::Result<bool> let_go(const Context& context);

/// Error refused while the user holds this node down.
[[nodiscard]] model::Result<void> check_not_held(const Context& context);

/// The fence of this node, or nothing.
[[nodiscard]] model::Result<std::optional<Fence>> read_fence(const Context& context);

/// Marks the fence of that operation (empty: any) as released: no node replaced this one. Returns
/// whether the record changed. Another operation's fence is left alone, because that operation may
/// be promoting a standby. A missing record is not created. A node that the user holds stays down.
[[nodiscard]] model::Result<bool> release(const Context& context, const std::string& operation);

/// Removes the fence record of that operation (empty: any), unless the user holds the node. Returns
/// whether it was removed.
[[nodiscard]] model::Result<bool> unfence_after(const Context& context,
                                                const std::string& operation);

/// Removes the fence record if it does not keep this node down, that is, if it belongs to a primary
/// that was cut off or was released. Returns whether no record is left.
[[nodiscard]] model::Result<bool> lift_answered_fence(const Context& context);

/// Removes the fence record. standby.signal stays until the node is deliberately promoted.
[[nodiscard]] model::Result<void> unfence(const Context& context);

}  // namespace pgmahout::act
