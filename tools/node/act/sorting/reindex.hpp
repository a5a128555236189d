#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act {

struct ReindexWork {
  std::vector<std::string> changed;  ///< the collations whose library has changed
  int indexes = 0;                   ///< that depend on them
  std::int64_t bytes = 0;
  std::vector<std::string> rebuilt;
};

/// On the primary, after its C library or ICU has changed. amcheck reads each B-tree that depends
/// on a changed collation, and only one in the wrong order is rebuilt. Other dependent indexes
/// cannot be checked, and are all rebuilt. Clients go on writing. A database's new versions are
/// recorded last, so a second run continues.
[[nodiscard]] model::Result<ReindexWork> reindex(const Context& context, bool dry_run,
                                                 const OnStep& on_step);

}  // namespace pgmahout::act
