#pragma once

#include "controller/model/change.hpp"
#include "controller/model/update.hpp"
#include "model/cluster.hpp"
#include "model/node_report.hpp"

namespace pgmahout::decide {

/// An update of the cluster's packages to what the nodes' sources offer now.
struct UpdateRequest {
  const model::Cluster& cluster;
  const model::Reports& reports;
  const model::PackageReports& package_reports;
  model::NodePackage own;  ///< what pgmahout becomes on the nodes
  bool of_system = false;  ///< all packages, and a reboot where one is needed
  bool keeps_primary = false;
};

/// Lists the packages and checks the preconditions. The order is: nodes with an interrupted update,
/// the other standbys, then the primary after a switchover. Only a node whose update has begun may
/// be down.
[[nodiscard]] model::Proposal propose_update(const UpdateRequest& request);

}  // namespace pgmahout::decide
