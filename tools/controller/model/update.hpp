#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::model {

/// A package that gets another version.
struct PackageChange {
  std::string name;
  std::string installed;  ///< empty: it is new
  std::string candidate;  ///< empty: it is removed
  std::string origin;     ///< as apt names it, "Debian-Security:12/stable-security"; empty: unknown

  bool operator==(const PackageChange&) const = default;
};

/// A service, and the packages that it was started from.
struct ServicePackages {
  bool runs = false;
  bool outdated = false;  ///< its files were replaced since it was started
  std::set<std::string> packages;
};

/// The state of the cluster's packages on a host, queried without changing it.
struct PackageReport {
  std::string manager;                           ///< apt, dnf; empty: neither
  bool is_root = false;                          ///< the query ran as root
  bool interrupted = false;                      ///< a run of dpkg was interrupted
  std::map<std::string, std::string> installed;  ///< version by package
  std::vector<std::string> held;                 ///< by apt-mark hold
  std::vector<PackageChange> changes;            ///< that apt would make, also of other packages
  std::string source_error;                      ///< why a source could not be read
  std::string apt_error;                         ///< why apt would refuse the changes
  std::int64_t needs_kb = 0;                     ///< what they need on the disk
  std::map<std::string, std::int64_t> free_kb;   ///< by path
  std::string marker;  ///< SHA-256 of the file that pgmahout was installed from
  ServicePackages postgresql;
  ServicePackages arbiter;  ///< Pgpool-II, or etcd
  ServicePackages pgmahout;
  ServicePackages proxy;
  ServicePackages pooler;
  bool whole = false;  ///< the query ran to completion
};

/// By node name.
using PackageReports = std::map<std::string, Result<PackageReport>>;

/// pgmahout's own package for the nodes, on the controller.
struct NodePackage {
  std::string version;  ///< empty: there is no package
  std::string sha256;
};

/// What one node gets, and which services restart for it.
struct NodeUpdate {
  std::string node;
  std::vector<PackageChange> packages;
  bool completes = false;  ///< first finish an interrupted run of dpkg
  bool postgresql = false;
  bool arbiter = false;
  bool pgmahout = false;
  bool proxy = false;
  bool pooler = false;
  bool host = false;  ///< it reboots
};

/// New packages for a cluster: the nodes in their order, the primary last.
struct Update {
  std::vector<NodeUpdate> nodes;
  std::string gives_place;     ///< the primary, if its PostgreSQL must restart; else empty
  bool keeps_primary = false;  ///< it restarts or reboots in place instead
  std::string arbiter;         ///< see StackTraits::arbiter_program
};

}  // namespace pgmahout::model
