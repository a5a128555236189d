#pragma once

#include "controller/model/machine_facts.hpp"
#include "controller/model/update.hpp"
#include "model/cluster.hpp"
#include "ports/shell.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::agent {

/// Probes all machines in parallel over plain SSH, so pgmahout need not be installed there, and
/// checks the local Ansible. A machine that misses the deadline counts as not answering.
[[nodiscard]] model::Preflight ask_machines(ports::Shell& shell, ports::TaskRunner& runner,
                                            const model::Cluster& cluster,
                                            const ports::Deadline& deadline);

/// Queries the packages of all machines in parallel over plain SSH. A machine that misses the
/// deadline counts as not answering.
[[nodiscard]] model::PackageReports ask_packages(ports::Shell& shell, ports::TaskRunner& runner,
                                                 const model::Cluster& cluster, bool of_system,
                                                 const ports::Deadline& deadline);

/// Stores each node's SSH route in `cluster`, as the controller's ssh resolves it from Ansible's
/// variables. Called once per command, before the first connection.
[[nodiscard]] model::Result<void> ask_ssh_routes(ports::Shell& shell, ports::TaskRunner& runner,
                                                 model::Cluster& cluster,
                                                 const ports::Deadline& deadline);

/// Makes that node the only member of etcd, unless a quorum answers it. That needs root.
[[nodiscard]] model::Result<void> revive_etcd(ports::Shell& shell, const model::Cluster& cluster,
                                              const model::Node& node,
                                              const ports::Deadline& deadline);

}  // namespace pgmahout::agent
