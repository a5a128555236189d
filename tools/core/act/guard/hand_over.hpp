#pragma once

#include <set>

#include "act/context.hpp"

namespace pgmahout::act {

/// Detaches nodes with unreachable hosts from Pgpool-II without waiting for its health checks.
/// Votes of checks that fail while the watchdog has no leader are discarded, and as long as
/// Pgpool-II shows an unreachable node as up, every new session waits for it
/// (pool_connection_pool.c). The failover still decides whether a standby is promoted.
class LostHostDetacher {
 public:
  explicit LostHostDetacher(const Context& context) : context_(context) {}

  /// Acts only on the watchdog leader.
  void look(const std::set<int>& silent);

 private:
  void hand_over(int node);

  const Context& context_;
  std::set<int> handed_over_;
  ports::TimePoint next_look_;
};

}  // namespace pgmahout::act
