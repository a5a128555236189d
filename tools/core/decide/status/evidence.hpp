#pragma once

#include <functional>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/cluster_status.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// The nodes' reports and what follows from them. The status and the preconditions of a change
/// share its predicates. The cluster and the reports must outlive it.
struct Evidence {
  const model::Cluster& cluster;
  const model::Reports& reports;
  model::Observation seen;     ///< the servers alone, as the rules of failover see them
  const model::Node* primary;  ///< the present primary, or null
  const model::Node* leader;   ///< the node whose cluster manager leads, or null

  /// The node's report, or null when it gave none.
  [[nodiscard]] const model::NodeReport* report(const model::Node& node) const;
  /// The report of its PostgreSQL, or null.
  [[nodiscard]] const model::ServerReport* server(const model::Node& node) const;
  /// The standby's row in the primary's pg_stat_replication, or null.
  [[nodiscard]] const model::StandbyRow* row(const model::Node& standby) const;
  /// That standby's slot on the primary, or null.
  [[nodiscard]] const model::SlotUse* slot(const model::Node& standby) const;
  /// Whether it streams from the primary, as both servers report.
  [[nodiscard]] bool streams(const model::Node& node) const;
  /// Whether a node other than the primary does what it should. Most stream. A witness must also
  /// vouch for its WAL, or only answer if it has none. A delayed standby may have a backlog.
  [[nodiscard]] bool is_in_place(const model::Node& node) const;
  /// Whether it is a standby that answers but is not in its place.
  [[nodiscard]] bool is_idle_standby(const model::Node& node) const;
  [[nodiscard]] bool is_silent(const model::Node& node) const { return report(node) == nullptr; }
  [[nodiscard]] bool any_node_answers() const;
  /// A silent node that a standby streams from while that standby's ports commit, or null. Only our
  /// way to it is broken.
  [[nodiscard]] const model::Node* silent_primary() const;
  /// A primary that cannot tell its state, because not even we get a connection; or null.
  [[nodiscard]] const model::Node* full_primary() const;

  // These are false for a silent node.
  [[nodiscard]] bool accepts_writes(const model::Node& node) const;
  [[nodiscard]] bool is_fenced(const model::Node& node) const;
  [[nodiscard]] bool is_paused(const model::Node& node) const;
  [[nodiscard]] bool holds_vip(const model::Node& node) const;
  [[nodiscard]] bool runs_unit(const model::Node& node, const std::string& unit) const;
  /// Whether pgmahout-guard or pgmahout-heal does not run.
  [[nodiscard]] bool is_unguarded(const model::Node& node) const;

  /// The names of the nodes for which `holds(evidence, node)` is true.
  template <typename Predicate>
  [[nodiscard]] std::vector<std::string> nodes_where(const Predicate& holds) const {
    std::vector<std::string> names;
    for (const model::Node& node : cluster.nodes)
      if (std::invoke(holds, *this, node)) names.push_back(node.name);
    return names;
  }
};

/// Finds the primary and the leader in the reports.
[[nodiscard]] Evidence gather(const model::Cluster& cluster, const model::Reports& reports);

/// Whether the standby streams and counts as synchronous.
[[nodiscard]] bool confirms_commits(const model::StandbyRow& row);

/// "a", "a and b", "a, b and c".
[[nodiscard]] std::string listed(const std::vector<std::string>& names);

/// The names with the verb that agrees with them: "a is fenced", "a and b are fenced".
[[nodiscard]] std::string listed(const std::vector<std::string>& names, const std::string& singular,
                                 const std::string& plural);

/// The node on which a restore was started, or null.
[[nodiscard]] const model::Node* node_with_pending_restore(const model::Cluster& cluster,
                                                           const model::Reports& reports);

}  // namespace pgmahout::decide
