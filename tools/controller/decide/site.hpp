#pragma once

#include <optional>
#include <string>
#include <vector>

#include "controller/model/site_facts.hpp"
#include "model/error.hpp"

// The decisions of the roles. Each refusal comes before the run has changed anything.

namespace pgmahout::decide {

/// How a run of the playbooks treats the nodes.
struct SitePlan {
  /// The running primary; else the stopped node that was primary last; else the initial primary.
  std::string primary;
  std::vector<std::string> writers;   ///< the nodes that accept writes now: one at most
  std::vector<std::string> holders;   ///< the nodes with data; none: the cluster is new
  std::vector<std::string> standbys;  ///< the nodes whose data would start as a standby
  std::vector<std::string> adopting;  ///< the nodes whose servers are being adopted
  std::vector<std::string> missing;   ///< nodes of the running cluster that the inventory lacks
  /// A node confirms commits now, and a new tag will keep failovers from asking it.
  bool narrows = false;
  bool follows = false;  ///< the other site leads, so there is no primary
};

/// Refuses a state that the run could make worse: foreign files or servers, data of two clusters,
/// no certain primary, or an inventory that does not fit the running cluster.
[[nodiscard]] model::Result<SitePlan> plan_site(const model::SiteRun& run);

/// Whether this node may join: the others are healthy, and it holds no data that would be lost.
[[nodiscard]] model::Result<void> may_join(const std::string& name,
                                           const std::vector<model::ProbedNode>& nodes);

/// A node that is to be removed, as `pgmahout status` on the primary reports it.
struct Leaving {
  std::string node;
  std::string primary;
  bool declared_gone = false;                        ///< the user says that it never returns
  std::optional<std::vector<std::string>> findings;  ///< ids about this node; none: no answer
  std::string status_error;
};

/// Whether the node is down for good: it was retired, or it is silent and declared gone.
[[nodiscard]] model::Result<void> may_leave(const Leaving& leaving);

struct RestartTurns {
  std::vector<std::string> order;
  /// The primary lowers a limit that a standby may not have lower than its primary.
  bool lowers_a_limit = false;
};

/// The order of the restarts: standbys first, unless a limit is lowered. Then the primary goes
/// first, and no node restarts if the primary may not.
[[nodiscard]] RestartTurns restart_turns(const std::vector<model::PendingRestart>& pending,
                                         const std::string& primary, bool primary_may_restart);

/// Whether apply.yml can bring the nodes in line: the inventory differs from what is `deployed`
/// only in users, databases, extensions, parameters and access rules. The descriptions are by node
/// name.
[[nodiscard]] model::Result<void> is_small_change(
    const model::Cluster& wanted, const std::map<std::string, model::Cluster>& deployed);

}  // namespace pgmahout::decide
