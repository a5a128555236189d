#pragma once

#include <map>
#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Tells `status` of the primary's invalid indexes, which a concurrent build leaves when it is
/// ended. Queries do not use them, and a unique one may admit duplicates.
class IndexWatch {
 public:
  /// `asking` has a pool of sessions.
  IndexWatch(const Context& context, const Context& asking) : context_(context), asking_(asking) {}

  void poll();

 private:
  struct Seen {
    std::string writes;   ///< in any of its tables; empty: look again
    std::string invalid;  ///< their names
  };

  const Context& context_;
  const Context& asking_;
  std::map<std::string, Seen> seen_;  ///< by database
  ports::TimePoint next_look_;
};

}  // namespace pgmahout::act
