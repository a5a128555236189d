#pragma once

#include "act/backup/aside.hpp"
#include "agent/operation.hpp"

// Reads the fields that all requests to restore have.
namespace pgmahout::agent {

/// "by", "target" and "marked".
[[nodiscard]] model::Result<model::RestoreTarget> target_in(const Request& request);

/// The same with "primary" and "lost"; the steps are told to who asks.
[[nodiscard]] model::Result<act::AsideOrder> aside_order_in(const Request& request,
                                                            const Session& session);

/// The "timeline" of a request; nothing where it is empty.
[[nodiscard]] model::Result<std::optional<model::Timeline>> timeline_in(const Request& request);

}  // namespace pgmahout::agent
