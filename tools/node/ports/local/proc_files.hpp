#pragma once

#include <string>
#include <vector>

#include "node/ports/local_server.hpp"

// These functions read /proc. A process that has ended has no state, title or children.

namespace pgmahout::ports::local {

/// The letter of proc(5), such as R, S, D or T; a blank if there is none.
[[nodiscard]] char process_state(int pid);

/// The command line as ps shows it, without the padding that PostgreSQL leaves.
[[nodiscard]] std::string process_title(int pid);

/// The oldest first. The list is reliable only while no child exits.
[[nodiscard]] std::vector<int> children_of(int pid);

[[nodiscard]] ServerProcess describe_process(int pid);

}  // namespace pgmahout::ports::local
