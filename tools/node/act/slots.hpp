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

}  // namespace pgmahout::act
