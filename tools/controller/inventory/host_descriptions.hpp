#pragma once

#include <string>
#include <vector>

#include "model/found_hosts.hpp"
#include "settings/value.hpp"

namespace pgmahout::inventory {

/// From what roles/cluster_facts/files/describe_host has printed on each host.
[[nodiscard]] model::FoundHosts read_host_descriptions(const std::vector<std::string>& texts);

/// The same from the facts, which have that text as "description", or else name a system.
[[nodiscard]] model::FoundHosts hosts_in_facts(const settings::Value& facts);

}  // namespace pgmahout::inventory
