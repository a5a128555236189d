#pragma once

#include <set>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Takes the virtual IP over from an unreachable leader, before the watchdogs have elected a new
/// one.
class EarlyVipTakeover {
 public:
  explicit EarlyVipTakeover(const Context& context) : context_(context) {}

  /// Call at every poll with the unreachable nodes. Takes a second when it takes the address.
  void look(const std::set<int>& silent);

 private:
  const Context& context_;
  std::set<int> settled_;  ///< unreachable nodes for which the holder is decided
  ports::TimePoint next_look_;
};

}  // namespace pgmahout::act
