#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// A host of a cluster that is about to be written down.
struct NewNode {
  std::string name;
  std::string address;

  bool operator==(const NewNode&) const = default;
};

/// A server in use that the cluster is made from, as the inventory describes it.
struct AdoptedServer {
  std::string node;
  std::string repository;
  std::string pgpool_version;
  Postgresql postgresql;
  std::string pgpool_user;
  int num_init_children = 0;  ///< 0: as many as always
  std::vector<HbaRule> pool_rules;
  std::vector<std::string> packages;  ///< of its extensions
  std::vector<std::string> changes;   ///< parameters that get another value by the restart
  std::vector<std::string> notes;     ///< what is not kept, or has to be known
};

/// What a new inventory shall say; every field is filled in and by itself correct. The first node
/// is primary when the cluster is first made.
struct NewInventory {
  std::string cluster_name;
  std::vector<NewNode> nodes;
  std::string vip;
  std::string network;
  std::string postgresql_version;
  std::string profile;
  std::string synchronous;
  std::string stack;
  std::string ssh_user;
  std::optional<AdoptedServer> adopted;  ///< nothing: a new server is made
};

/// An inventory that was written, without any secret of it.
struct MadeInventory {
  NewInventory inventory;
  std::string directory;               ///< as it was given
  std::vector<std::string> files;      ///< relative to the directory
  std::string vault_password_file;     ///< where the vault's password is
  bool vault_password_is_new = false;  ///< it was made up, so its file is of the directory
  std::vector<std::string> warnings;   ///< what the rules say that is no refusal
};

}  // namespace pgmahout::model
