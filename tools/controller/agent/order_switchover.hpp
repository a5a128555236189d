#pragma once

#include <functional>
#include <string>

#include "controller/agent/reach.hpp"

namespace pgmahout::agent {

/// How long a switchover may go without a sign of progress. Without SSH between the nodes, a
/// checkpoint gives none for up to ten minutes.
inline constexpr ports::Duration kSwitchoverTimeout{750000};

/// The watchdog leader that runs the switchover, the old primary and the new one.
struct SwitchoverOrder {
  const model::Node& leader;
  std::string from;
  std::string to;
  bool end_transactions = false;  ///< those that keep PgBouncer from holding its clients back
};

/// Has the Pgpool-II leader's node run the switchover, and returns the new primary's name.
[[nodiscard]] model::Result<std::string> order_switchover(const Reach& reach,
                                                          const SwitchoverOrder& order,
                                                          const ports::Deadline& deadline,
                                                          const OnProgress& on_progress);

}  // namespace pgmahout::agent
