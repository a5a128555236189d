#pragma once

#include "model/cluster.hpp"
#include "model/preflight.hpp"
#include "ports/crew.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

/// Probes all machines in parallel over plain SSH, so pgmahout need not be installed there, and
/// checks the local Ansible. A machine that misses the deadline counts as not answering.
[[nodiscard]] model::Preflight ask_machines(ports::Shell& shell, ports::TaskRunner& runner,
                                            const model::Cluster& cluster,
                                            const ports::Deadline& deadline);

}  // namespace pgmahout::agent
