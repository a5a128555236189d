#pragma once

#include "controller/agent/reach.hpp"
#include "model/cluster_history.hpp"
#include "model/node_evidence.hpp"
#include "model/node_report.hpp"
#include "ports/task_runner.hpp"

// Questions to the nodes' agents. All nodes are asked in parallel. A node that does not answer
// delays the result until the deadline at most, and the other answers are kept.

namespace pgmahout::agent {

/// The state of every server. A stopped one has `stopped` instead of `silence`.
[[nodiscard]] model::Observation ask_servers(const Reach& reach, ports::TaskRunner& runner,
                                             const model::Cluster& cluster,
                                             const ports::Deadline& deadline);

/// The status report of every node. An unreachable host costs one second.
[[nodiscard]] model::Reports ask_status(const Reach& reach, ports::TaskRunner& runner,
                                        const model::Cluster& cluster,
                                        const ports::Deadline& deadline);

/// The diagnostic evidence of every node; with `files`, its configuration too.
[[nodiscard]] model::Evidences ask_evidence(const Reach& reach, ports::TaskRunner& runner,
                                            const model::Cluster& cluster, bool files,
                                            const ports::Deadline& deadline);

/// The facts of every machine, by the node's id.
[[nodiscard]] std::vector<model::Result<model::Facts>> ask_facts(const Reach& reach,
                                                                 ports::TaskRunner& runner,
                                                                 const model::Cluster& cluster,
                                                                 const ports::Deadline& deadline);

/// The timelines and failovers that every node knows of.
[[nodiscard]] model::NodeHistories ask_history(const Reach& reach, ports::TaskRunner& runner,
                                               const model::Cluster& cluster,
                                               const ports::Deadline& deadline);

/// Has one node test now whether it can send requests and queries to every node.
[[nodiscard]] model::Result<std::vector<model::Link>> ask_links(const Reach& reach,
                                                                const model::Node& node,
                                                                const ports::Deadline& deadline);

/// Has one node check that it could be stopped and started.
[[nodiscard]] model::Result<void> ask_to_rehearse(const Reach& reach, const model::Node& node,
                                                  const ports::Deadline& deadline);

/// The unlogged tables that the node's server knows, a line for each database.
[[nodiscard]] model::Result<std::vector<std::string>> ask_unlogged(const Reach& reach,
                                                                   const model::Node& node,
                                                                   const ports::Deadline& deadline);

/// Asks that primary for the facts that a replica in Kubernetes depends on.
[[nodiscard]] model::Result<model::MoveSource> ask_source(const Reach& reach,
                                                          const model::Node& primary,
                                                          const ports::Deadline& deadline);

}  // namespace pgmahout::agent
