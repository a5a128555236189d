#pragma once

#include <optional>

#include "model/pause_record.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Pauses automatic failover on this node; the pause survives reboots. If already paused, keeps the
/// earlier owner and reason, and returns false.
[[nodiscard]] model::Result<bool> pause(const Context& context, const std::string& owner,
                                        const std::string& reason);

/// Has that node's agent pause it. Returns whether the pause that is in force there is that
/// owner's.
[[nodiscard]] model::Result<bool> pause_at(const Context& context, const model::Node& node,
                                           const std::string& owner, const std::string& reason);

/// Whether this node is paused, and by that owner.
[[nodiscard]] bool is_paused_by(const Context& context, const std::string& owner);

/// Ends the pause. Returns whether there was one.
[[nodiscard]] model::Result<bool> resume(const Context& context);

/// The pause of this node, or nothing.
[[nodiscard]] model::Result<std::optional<model::Pause>> read_pause(const Context& context);

/// Whether this node is paused. An unreadable record counts as not paused.
[[nodiscard]] bool is_paused(const Context& context);

/// A restart must renew its pause within this time.
inline constexpr ports::Duration kRestartPauseLifetime{15000};

/// Until the deadline, ends the pause of a restart that has not renewed it.
void end_lapsed_pauses(const Context& context);

}  // namespace pgmahout::act
