#pragma once

#include "controller/agent/ask_nodes.hpp"
#include "model/cluster.hpp"

namespace pgmahout::cli {

/// Gathers the host facts that rendering needs and adds them to the cluster. Returns false if a
/// machine did not answer.
[[nodiscard]] bool complete_facts(model::Cluster& cluster, const agent::Questions& questions);

}  // namespace pgmahout::cli
