#pragma once

#include <expected>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "controller/inventory/ask.hpp"
#include "model/error.hpp"
#include "model/found_hosts.hpp"

namespace pgmahout::inventory {

/// What a cluster is read from.
struct LoadOptions {
  std::filesystem::path inventory;  ///< whatever Ansible takes; YAML and JSON need no Ansible
  /// The hosts' facts and the settings as Ansible resolved them; "-" is standard input.
  std::optional<std::filesystem::path> facts;
  model::FoundHosts hosts;  ///< where there are no facts
  std::optional<std::filesystem::path> vault_password_file;
  std::optional<model::Secret> vault_password;          ///< used instead of a file
  std::vector<std::filesystem::path> more_inventories;  ///< later ones win
  std::vector<std::string> extra_vars;                  ///< as Ansible's -e takes them
  std::vector<std::string> vault_ids;                   ///< --vault-id; only passed on to Ansible
  std::filesystem::path playbook_directory;  ///< of site.yml: group_vars there count as well
  AskAnsible ask;                            ///< resolves what only Ansible can; empty: do not ask
  /// With Ansible's settings among the facts, the files add only positions and some warnings.
  /// False: they are read only to place an error.
  bool needs_positions = true;
  bool for_manifests = false;  ///< the rules of CloudNativePG hold too
  bool for_replica = false;    ///< and those of a replica there
  /// Gives the IP addresses of a host name; empty: names are not looked up.
  std::function<std::vector<std::string>(const std::string&)> addresses_of;
};

/// The vault password file: the given one, else the one that pgmahout init left beside the
/// inventory, unless ANSIBLE_VAULT_PASSWORD_FILE is set. Nullopt: use Ansible's own settings.
[[nodiscard]] std::optional<std::filesystem::path> vault_password_file(const LoadOptions& options);

/// A cluster and the warnings about its inventory.
struct Loaded {
  model::Cluster cluster;
  std::vector<std::string> warnings;  ///< one line each, prefixed with the position if known
  std::vector<std::string> notes;     ///< only `init` and `inventory` show these
};

/// Reads an Ansible inventory: the hosts of its group postgres become the nodes, by id, every
/// default filled in and every rule checked. All errors are returned, not just the first; their
/// kind is invalid.
[[nodiscard]] std::expected<model::Cluster, model::Errors> load_cluster(const LoadOptions& options);

/// Like load_cluster(), but also returns the warnings.
[[nodiscard]] std::expected<Loaded, model::Errors> load(const LoadOptions& options);

}  // namespace pgmahout::inventory
