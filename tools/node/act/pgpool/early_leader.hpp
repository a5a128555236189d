#pragma once

#include <set>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// Takes the virtual IP over from an unreachable leader, before the watchdogs have elected a new
/// one.
class EarlyVipTakeover {
 public:
  explicit EarlyVipTakeover(const Context& context) : context_(context) {}

  /// Call at every poll with the unreachable nodes. Takes a second when it takes the address.
  void poll(const std::set<int>& silent);

 private:
  const Context& context_;
  std::set<int> settled_;  ///< unreachable nodes for which the holder is decided
  ports::TimePoint next_poll_;
};

/// Starts the failover early when the primary and the watchdog leader become unreachable together.
/// The guard of the next leader does what its Pgpool-II would do after the election, which takes
/// three times as long. It is the same failover with the same locks and proofs, so the second
/// caller finds it done. It leaves the failover to the election if the new primary would need the
/// quorum.
class EarlyFailover {
 public:
  EarlyFailover(const Context& context, const settings::Timers& timers);

  /// One poll. Blocks for the duration of a failover, if it starts one.
  void poll();

 private:
  [[nodiscard]] bool is_leader_gone(const std::set<int>& gone) const;
  void replace_one_of(const std::set<int>& gone);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  ports::Duration patience_;  ///< from marking a host unreachable until a failover is due
  Stopwatch silent_;
  std::set<int> settled_;  ///< unreachable nodes that need no failover
  BackOff next_{ports::Duration{1000}, ports::Duration{30000}};
};

}  // namespace pgmahout::act
