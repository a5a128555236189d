#pragma once

#include <optional>
#include <string>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// The oldest release of a program among the hosts.
struct InstalledProgram {
  Version version;
  bool has_hole = false;  ///< one by which a client becomes somebody else
};

/// The hosts' system and programs. A new cluster's defaults follow their system, and a running one
/// keeps its own.
struct FoundHosts {
  std::string system;  ///< see model/platforms.hpp; empty: no host was asked, or none answered
  std::optional<Cluster> running;
  std::optional<InstalledProgram> pgpool;
  std::optional<InstalledProgram> pgbouncer;
};

}  // namespace pgmahout::model
