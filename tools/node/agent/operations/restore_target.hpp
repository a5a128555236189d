#pragma once

#include "node/act/backup/aside.hpp"
#include "node/agent/operation.hpp"

// Parses the fields that all restore requests share.
namespace pgmahout::agent {

/// "by", "target" and "marked".
[[nodiscard]] model::Result<model::RestoreTarget> target_in(const Request& request);

/// Those fields plus "primary", "lost" and "timeline". Steps are sent to the caller as progress.
[[nodiscard]] model::Result<act::AsideOrder> aside_order_in(const Request& request,
                                                            const Session& session);

/// The "timeline" of a request; nullopt if the field is empty.
[[nodiscard]] model::Result<std::optional<model::Timeline>> timeline_in(const Request& request);

}  // namespace pgmahout::agent
