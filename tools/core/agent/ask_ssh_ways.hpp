#pragma once

#include "model/cluster.hpp"
#include "ports/crew.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

/// Stores each node's SSH route in `cluster`, as the controller's ssh resolves it from Ansible's
/// variables. Called once per command, before the first connection.
[[nodiscard]] model::Result<void> ask_ssh_ways(ports::Shell& shell, ports::TaskRunner& runner,
                                               model::Cluster& cluster,
                                               const ports::Deadline& deadline);

}  // namespace pgmahout::agent
