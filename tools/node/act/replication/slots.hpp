#pragma once

#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// The state of a physical replication slot.
struct SlotState {
  std::string name;
  bool reserved = false;       ///< it retains WAL
  bool lost = false;           ///< its WAL has been removed, or is about to be
  int active_pid = 0;          ///< WAL sender that uses it; 0: none
  std::string client_address;  ///< of that WAL sender
};

/// The slot of that name, or nothing.
[[nodiscard]] model::Result<std::optional<SlotState>> find_slot(const Context& context,
                                                                const ports::SqlTarget& primary,
                                                                const std::string& name);

/// Creates the slot, with WAL reserved from now on.
[[nodiscard]] model::Result<void> make_slot(const Context& context, const ports::SqlTarget& primary,
                                            const std::string& name);

/// Drops the slot if it exists.
[[nodiscard]] model::Result<void> drop_slot(const Context& context, const ports::SqlTarget& primary,
                                            const std::string& name);

/// Ensures that `owner` has an unused slot that retains WAL from now on at the latest. Reuses a
/// good slot and recreates a lost one. Terminates a WAL sender left behind by a dead process of
/// that node; refuses if another machine uses the slot. Returns true if the slot did not exist
/// before.
[[nodiscard]] model::Result<bool> ensure_slot(const Context& context,
                                              const ports::SqlTarget& primary,
                                              const model::Node& owner);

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
