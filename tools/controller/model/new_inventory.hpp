#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/cluster.hpp"

namespace pgmahout::model {

/// A host of a new inventory.
struct NewNode {
  std::string name;
  std::string address;
  bool witness = false;

  bool operator==(const NewNode&) const = default;
};

/// An existing server that the cluster adopts, as the inventory describes it.
struct AdoptedServer {
  std::string node;
  std::string repository;
  std::string pgpool_version;
  Postgresql postgresql;
  std::string pgpool_user;
  int num_init_children = 0;  ///< 0: the default
  bool keeps_certificate = false;
  std::vector<HbaRule> pool_rules;
  std::vector<std::string> packages;  ///< of its extensions
  std::vector<std::string> changes;   ///< parameters that the restart will change
  std::vector<std::string> notes;     ///< what is not kept, and other remarks
};

/// Where the VMs of a new inventory are to be made.
struct NewProxmox {
  Proxmox settings;
  int template_id = 0;  ///< 0: the image is used
};

/// The content of a new inventory. Every field is set and valid on its own. The first node is the
/// initial primary.
struct NewInventory {
  std::string cluster_name;
  std::vector<NewNode> nodes;
  std::string vip;  ///< empty: none
  std::string entry_address;
  std::string entry_hook;
  std::string network;  ///< several have commas between them
  std::string postgresql_version;
  std::string profile;
  std::string synchronous;
  Stack stack = Stack::pgpool;
  std::string ssh_user;
  std::string system;          ///< of the hosts; empty: unknown
  bool names_version = false;  ///< the user has chosen it
  bool takes_pgdg = false;
  std::vector<std::string> cautions;     ///< about the choice of packages
  std::optional<AdoptedServer> adopted;  ///< nullopt: a new server is created
  OtherSite other_site;
  std::optional<NewProxmox> proxmox;  ///< nullopt: the machines exist

  [[nodiscard]] bool is_first_primary(const NewNode& node) const {
    return node.name == (adopted ? adopted->node : nodes.front().name);
  }
};

/// An inventory that was written, without its secrets.
struct MadeInventory {
  NewInventory inventory;
  std::string directory;               ///< as it was given
  std::vector<std::string> files;      ///< relative to the directory
  std::string vault_password_file;     ///< where the vault's password is
  bool vault_password_is_new = false;  ///< it was generated, and its file is in the directory
  bool closes_pgpool = false;
  bool lacks_pooler = false;
  std::vector<std::string> warnings;  ///< the cautions, and those of validation
};

}  // namespace pgmahout::model
