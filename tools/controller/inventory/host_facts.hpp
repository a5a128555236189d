#pragma once

#include <filesystem>

#include "controller/inventory/diagnostics.hpp"
#include "model/cluster.hpp"

namespace pgmahout::inventory {

/// Reads the facts gathered from the hosts; "-" is standard input. On failure, adds an error and
/// returns null.
[[nodiscard]] settings::ValuePtr read_facts(const std::filesystem::path& path,
                                            Diagnostics& diagnostics);

/// Adds the facts (by host name: os_family, os_version, memory_mb, disk_mb, interface,
/// ssh_host_keys; all optional) to the nodes. Memory and interface set in the inventory win. Skips
/// hosts that are not nodes, and the key `settings`, which holds Ansible's answer.
void add_facts(const settings::Value& facts, model::Cluster& cluster, Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
