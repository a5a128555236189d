#pragma once

#include <string>
#include <vector>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// One executable that Pgpool-II or PostgreSQL runs on a node.
struct Tool {
  std::string name;
  std::size_t arguments = 0;  ///< how many it needs at least; Pgpool-II may give more
  ports::Duration deadline;   ///< hard limit on its run time
  bool locked = false;        ///< one instance at a time on this machine; the next waits
  bool runs_ahead = false;    ///< its caller may continue as soon as there is a primary again
  model::Result<void> (*body)(const Context& context, const std::vector<std::string>& arguments);
};

/// Runs such an executable: detaches from what it inherits, parses the options, identifies the
/// local node, takes the lock, runs the body and logs the result. Returns the exit code.
[[nodiscard]] int run_tool(const Tool& tool, int argc, char** argv);

}  // namespace pgmahout::act
