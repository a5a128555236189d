#pragma once

#include <string>

#include "controller/model/change.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// Proposes to attach a node that Pgpool-II has down. The node must be the primary or stream from
/// it, or it would serve stale rows.
[[nodiscard]] model::Proposal propose_attach(const model::Cluster& cluster,
                                             const model::Reports& reports,
                                             const std::string& name);

}  // namespace pgmahout::decide
