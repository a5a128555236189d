#pragma once

#include <spdlog/logger.h>

#include "node/act/process/local_node.hpp"
#include "node/agent/operation.hpp"

namespace pgmahout::agent {

/// Reads one request (at most 1 MiB, until the end of standard input), runs it, and writes JSON
/// lines to standard output: any number of {"progress":...}, then one {"result":...} or
/// {"error":...}. If the caller closes standard output, the operation stops and cleans up. Returns
/// the process's exit code.
[[nodiscard]] int serve(const act::LocalNodeOptions& options, Caller caller, spdlog::logger& log);

}  // namespace pgmahout::agent
