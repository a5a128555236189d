#pragma once

#include <string>
#include <vector>

#include "node/ports/local_server.hpp"
#include "ports/local/process_work.hpp"

// These functions read /proc. A process that has ended has no state, title or children.

namespace pgmahout::ports::local {

/// The command line as ps shows it, without the padding that PostgreSQL leaves.
[[nodiscard]] std::string process_title(int pid);

[[nodiscard]] ServerProcess describe_process(int pid);

[[nodiscard]] WorkMarks work_marks_of(int postmaster);

/// The name in "startup recovering 000000010000000000000003" or a like title; empty if it has none.
[[nodiscard]] std::string wal_file_in(const std::string& title);

}  // namespace pgmahout::ports::local
