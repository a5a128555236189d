#pragma once

#include <functional>
#include <string>

#include "controller/agent/reach.hpp"

namespace pgmahout::agent {

/// The time limit for a switchover, until the old primary is a standby. It includes up to ten
/// minutes for the old primary to flush its buffers, during which clients keep writing.
inline constexpr ports::Duration kSwitchoverTimeout{750000};

/// The watchdog leader that runs the switchover, the old primary and the new one.
struct SwitchoverOrder {
  const model::Node& leader;
  std::string from;
  std::string to;
  bool end_transactions = false;  ///< those that keep PgBouncer from holding its clients back
};

/// Has the Pgpool-II leader's node run the switchover, and returns the new primary's name. Reports
/// each step to `on_step` as a sentence.
[[nodiscard]] model::Result<std::string> order_switchover(
    const Reach& reach, const SwitchoverOrder& order, const ports::Deadline& deadline,
    const std::function<void(const std::string&)>& on_step);

}  // namespace pgmahout::agent
