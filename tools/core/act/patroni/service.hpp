#pragma once

#include <nlohmann/json.hpp>

#include "act/context.hpp"
#include "model/inspection.hpp"

namespace pgmahout::act::patroni {

// These functions make Patroni's unit start, restart and reload as PostgreSQL's own unit does.

inline constexpr const char* kStrictSetting = "synchronous_mode_strict";

/// Before Patroni starts. Kind refused: the node is fenced. Other errors: it has no data.
[[nodiscard]] model::Result<void> pass_start_gate(const Context& context);

/// After Patroni has started: waits until the server answers.
[[nodiscard]] model::Result<void> await_server(const Context& context);

/// Restarts the server in place. A primary keeps the leader's key.
[[nodiscard]] model::Result<void> restart_server(const Context& context);

/// Brings the inventory's settings to etcd, and has Patroni and the server read their files.
[[nodiscard]] model::Result<void> reload_service(const Context& context);

/// Brings the inventory's settings to etcd, and returns what stands there. Commits begin to wait
/// for standbys only once `standbys_stream`: a new cluster's primary has to commit without any.
[[nodiscard]] model::Result<nlohmann::json> bring_settings(const Context& context,
                                                           bool standbys_stream);

/// Pauses Patroni on all nodes, or ends that.
[[nodiscard]] model::Result<void> set_paused(const Context& context, bool paused);

/// Patroni stops making slots for members that are away. bring_settings() ends that.
[[nodiscard]] model::Result<nlohmann::json> expire_absent_members(const Context& context);

/// Removes what etcd knows of earlier primaries. Every Patroni is stopped meanwhile.
[[nodiscard]] model::Result<void> forget_leaders(const Context& context);

/// Adds what Patroni and etcd report, for verify.
void inspect(const Context& context, model::NodeInspection& node);

}  // namespace pgmahout::act::patroni
