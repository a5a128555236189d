#pragma once

#include "node/act/backup/aside.hpp"
#include "node/agent/operation.hpp"
#include "ports/agent/restore_messages.hpp"

// Parses the fields that all restore requests share.
namespace pgmahout::agent {

[[nodiscard]] model::Result<model::RestoreTarget> target_in(const RecoveryTarget& request);

/// Steps are sent to the caller as progress.
[[nodiscard]] model::Result<act::AsideOrder> aside_order_in(const PrivateRequest& request,
                                                            const Session& session);

[[nodiscard]] model::Result<std::optional<model::Timeline>> timeline_in(
    const RecoveryTarget& request);

}  // namespace pgmahout::agent
