#pragma once

#include "agent/reach.hpp"
#include "model/node_evidence.hpp"
#include "ports/crew.hpp"

namespace pgmahout::agent {

/// Collects diagnostic evidence from all nodes in parallel; with `files`, their configuration too.
/// A node that does not answer delays the result until the deadline at most.
[[nodiscard]] model::Evidences ask_evidence(const Reach& reach, ports::Crew& crew,
                                            const model::Cluster& cluster, bool files,
                                            const ports::Deadline& deadline);

}  // namespace pgmahout::agent
