#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// A server as postgresql-common of Debian and Ubuntu lists it.
struct FoundInstance {
  std::string version;  ///< the major one
  std::string name;     ///< empty: none
  std::string state;    ///< online, down, online,recovery, ...

  /// Debian's notation: 15/main.
  [[nodiscard]] std::string title() const { return version + "/" + name; }
};

struct FoundParameter {
  std::string value;    ///< as SHOW prints it, with its unit
  bool is_set = false;  ///< false: PostgreSQL's default
};

/// A role that may log in.
struct FoundRole {
  std::string name;
  bool superuser = false;
  bool replication = false;
  Secret stored;  ///< its password as stored in pg_authid; empty: none
};

/// An existing PostgreSQL server, as found before any change.
struct FoundServer {
  std::string sudo_error;                ///< why the login may not become root; empty: it may
  std::vector<FoundInstance> instances;  ///< all instances on the host
  FoundInstance instance;                ///< the one that the fields below describe
  std::string error;                     ///< why it could not be queried
  std::string package;                   ///< version of its package
  std::string pgpool_package;            ///< version of Pgpool-II that the machine would install
  std::string follows;                   ///< of a standby: the address of its primary
  bool in_recovery = false;
  bool checksums = false;
  int port = 0;
  int sessions = 0;  ///< clients that are connected now
  std::string data_directory;
  std::map<std::string, FoundParameter> parameters;  ///< by lower-case name
  std::vector<HbaRule> rules;                        ///< in their order
  std::vector<FoundRole> roles;
  std::set<std::string> taken_names;  ///< of all roles
  std::vector<std::string> logical_slots;
  std::vector<std::string> standbys;          ///< that stream from it now
  std::set<std::string> extension_packages;   ///< that its databases need besides the server's
  std::vector<std::string> unpackaged_files;  ///< that they need and no package provides
  std::vector<std::string> unread_databases;  ///< whose extensions could not be listed
  bool pgpool_runs = false;
};

}  // namespace pgmahout::model
