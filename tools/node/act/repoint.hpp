#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Makes a running standby follow that primary: by ALTER SYSTEM and a reload, without a restart.
[[nodiscard]] model::Result<void> repoint(const Context& context, const model::Node& standby,
                                          const model::Node& primary);

/// The same over an open session to that standby.
[[nodiscard]] model::Result<void> repoint(const Context& context, ports::SqlSession& session,
                                          const model::Node& standby, const model::Node& primary);

/// Ensures that a current or future primary has a slot with reserved WAL for every other node, and
/// none for itself. Stops at the first error.
[[nodiscard]] model::Result<void> make_peer_slots(const Context& context,
                                                  const model::Node& primary);

/// The same over an open session to that node.
[[nodiscard]] model::Result<void> make_peer_slots(const Context& context,
                                                  ports::SqlSession& session,
                                                  const model::Node& primary);

/// Drops the slots that this standby has for other nodes: unused, they would retain WAL forever.
/// Active slots stay. All slots stay while there is no WAL receiver, because a failover creates
/// them on the frozen standby that it is about to promote.
[[nodiscard]] model::Result<void> drop_peer_slots(const Context& context);

}  // namespace pgmahout::act
