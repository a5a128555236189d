#pragma once

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act {

/// Restarts a Pgpool-II whose view of the nodes keeps differing from the leader's. Pgpool-II copies
/// the leader's view after a failover and when it joins, and this one has missed that. It is not
/// the leader, so its restart costs no election.
class PgpoolViewRepair {
 public:
  explicit PgpoolViewRepair(const Context& context) : context_(context) {}

  void poll();

 private:
  enum class Comparison : std::uint8_t { agrees, disagrees, unknown };

  [[nodiscard]] Comparison compare_with_leader() const;
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  Stopwatch disagreeing_;
  ports::TimePoint next_poll_;
  BackOff restart_{ports::Duration{60000}, ports::Duration{600000}};
};

}  // namespace pgmahout::act
