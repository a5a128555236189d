#pragma once

#include <functional>
#include <nlohmann/json.hpp>

#include "model/inspection.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::patroni {

// These functions make Patroni's unit start, restart and reload as PostgreSQL's own unit does.

inline constexpr const char* kStrictSetting = "synchronous_mode_strict";

/// Runs before Patroni starts. Error refused: the node is fenced. Other errors: it has no data.
[[nodiscard]] model::Result<void> pass_start_gate(const Context& context);

/// Runs before Patroni starts the server, while there is a note that it has stepped down.
[[nodiscard]] model::Result<void> allow_server_start(const Context& context);

/// After Patroni has started: waits until the server answers.
[[nodiscard]] model::Result<void> await_server(const Context& context);

/// Restarts the server in place. A primary keeps the leader's key.
[[nodiscard]] model::Result<void> restart_server(const Context& context);

/// Patroni's before_stop. After a fast stop Patroni looks once a second whether the server has
/// ended, and keeps the leader's key until then. For an announced switchover this stops the server
/// and returns as soon as it is gone. Any other stop is left to Patroni: it may be an immediate
/// one.
[[nodiscard]] model::Result<void> stop_for_switchover(const Context& context);

/// Runs `order`, and announces the switchover to stop_for_switchover() for that time.
void announce_switchover(const Context& context, const std::function<void()>& order);

/// Writes the inventory's settings to etcd, and has Patroni and the server reload their
/// configuration.
[[nodiscard]] model::Result<void> reload_service(const Context& context);

/// Writes the inventory's settings to etcd and returns the resulting configuration. Strict
/// synchronous mode is enabled only once `standbys_stream`: a new cluster's primary must commit
/// without standbys.
[[nodiscard]] model::Result<nlohmann::json> write_settings_to_etcd(const Context& context,
                                                                   bool standbys_stream);

/// Turns strict synchronous mode on or off. pgmahout-heal turns it on once standbys stream.
[[nodiscard]] model::Result<void> set_strict(const Context& context, bool strict);

/// Whether etcd has this node as the leader, and no synchronous standby. Only it has a vote then.
[[nodiscard]] bool lists_no_standby(const Context& context);

/// Pauses or resumes Patroni on all nodes.
[[nodiscard]] model::Result<void> set_paused(const Context& context, bool paused);

/// Stops Patroni from creating slots for absent members, until the next write_settings_to_etcd().
[[nodiscard]] model::Result<nlohmann::json> expire_absent_members(const Context& context);

/// Deletes etcd's keys about earlier primaries. Every Patroni is stopped meanwhile.
[[nodiscard]] model::Result<void> forget_leaders(const Context& context);

/// Adds what Patroni and etcd report, for verify.
void inspect(const Context& context, model::NodeInspection& node);

}  // namespace pgmahout::act::patroni
