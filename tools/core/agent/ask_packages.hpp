#pragma once

#include "model/cluster.hpp"
#include "model/update.hpp"
#include "ports/crew.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

/// Queries the packages of all machines in parallel over plain SSH. A machine that misses the
/// deadline counts as not answering.
[[nodiscard]] model::PackageReports ask_packages(ports::Shell& shell, ports::TaskRunner& runner,
                                                 const model::Cluster& cluster,
                                                 const ports::Deadline& deadline);

}  // namespace pgmahout::agent
