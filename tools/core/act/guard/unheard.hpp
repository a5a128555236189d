#pragma once

#include <string>

#include "act/stopwatch.hpp"
#include "model/node_state.hpp"

namespace pgmahout::act {

/// Finds a node that may have confirmed commits unknown to all others: a node whose host is
/// unreachable, or, for ten seconds after the hosts answer again, a node whose server is not up
/// yet.
class UnheardNodeTracker {
 public:
  /// Call at every poll. Returns the name of such a node other than `self`, or an empty string.
  [[nodiscard]] std::string look(const model::Observation& seen, int self, ports::TimePoint now);

 private:
  Stopwatch all_hosts_answer_;
};

}  // namespace pgmahout::act
