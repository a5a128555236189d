#pragma once

#include <map>
#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// On the primary, takes from a database's readers and writers what new tables, views and policies
/// have made a way around row security. There it also grants what default privileges would.
class RightsKeeper {
 public:
  explicit RightsKeeper(const Context& context) : context_(context) {}

  void poll();

 private:
  struct Seen {
    std::string writes;    ///< in any of its tables
    std::string catalogs;  ///< changes with every definition
  };

  [[nodiscard]] model::Result<void> visit(const std::string& database, Seen& seen) const;

  const Context& context_;
  std::map<std::string, Seen> seen_;
};

}  // namespace pgmahout::act
