#include "controller/inventory/load.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <tuple>

#include "controller/inventory/bind.hpp"
#include "controller/inventory/configuration.hpp"
#include "controller/inventory/file.hpp"
#include "controller/inventory/host_descriptions.hpp"
#include "controller/inventory/host_facts.hpp"
#include "controller/inventory/node_settings.hpp"
#include "controller/inventory/rules.hpp"
#include "controller/inventory/rules/rule_tables.hpp"
#include "model/description.hpp"
#include "model/json.hpp"
#include "model/scrub.hpp"
#include "settings/address.hpp"
#include "settings/derived.hpp"

namespace pgmahout::inventory {

namespace {

// An .ini file in the inventory directory, which Ansible skips there; empty if there is none.
std::string skipped_file(const std::filesystem::path& inventory) {
  std::error_code failure;
  for (std::filesystem::directory_iterator entry(inventory, failure), end; !failure && entry != end;
       entry.increment(failure))
    if (entry->path().extension() == ".ini") return entry->path().string();
  return {};
}

void refuse_empty(const LoadOptions& options, Diagnostics& diagnostics) {
  std::string skipped = skipped_file(options.inventory);
  for (const auto& inventory : options.more_inventories)
    if (skipped.empty()) skipped = skipped_file(inventory);
  diagnostics.errors.push_back(
      {.kind = model::ErrorKind::invalid,
       .what = "there are no hosts in the group postgres",
       .hint = skipped.empty() ? "the nodes of the cluster are the hosts of that group"
                               : "Ansible skips .ini files in a directory: -i " + skipped,
       .where = model::SourcePosition{options.inventory.string()}});
}

void choose_primary(BoundCluster& bound) {
  auto& nodes = bound.cluster.nodes;
  if (std::ranges::any_of(nodes, &model::Node::initial_primary)) return;
  const auto first = std::ranges::min_element(
      nodes, {}, [](const model::Node& node) { return std::pair(!node.may_lead(), node.id); });
  // An explicit standby stays a standby; the rule one-initial-primary then reports the error.
  if (first != nodes.end() && !bound.places.contains({"pgmahout_role", first->name}))
    first->initial_primary = true;
}

// Replaces host names by addresses, so that no failover depends on DNS. A name without exactly one
// address in the network is kept, and the rules refuse it.
void look_up_names(const LoadOptions& options, model::Cluster& cluster) {
  if (!options.addresses_of) return;
  for (auto& node : cluster.nodes) {
    // A resolver would read 10.0.0.010 as 10.0.0.8.
    const bool is_name = node.address.find_first_not_of("0123456789.") != std::string::npos;
    if (!is_name || settings::parse_address(node.address)) continue;
    std::set<std::string> inside;
    for (const auto& text : options.addresses_of(node.address))
      if (const auto address = settings::parse_address(text);
          address && settings::network_with(cluster.networks(), *address))
        inside.insert(text);
    if (inside.size() == 1) node.address = *inside.begin();
  }
}

void complete(BoundCluster& bound) {
  model::Cluster& cluster = bound.cluster;
  cluster.known_hosts_file = expand_home(cluster.known_hosts_file).string();
  for (auto& node : cluster.nodes)
    if (!node.ssh_private_key_file.empty())
      node.ssh_private_key_file = expand_home(node.ssh_private_key_file).string();
  // With pools sized by memory, max_connections stays 0: verify learns the memory only later.
  if (cluster.pgpool.num_init_children > 0)
    cluster.postgresql.max_connections = settings::max_connections(cluster);
  choose_primary(bound);
}

// In file order, so that the user can fix them from top to bottom.
std::unexpected<model::Errors> sorted(model::Errors errors) {
  std::ranges::sort(errors, {}, [](const model::Error& error) {
    const auto where = error.where.value_or(model::SourcePosition{});
    return std::tuple(where.file, where.line, where.column, error.what);
  });
  return std::unexpected(std::move(errors));
}

std::expected<Loaded, model::Errors> checked_cluster(const LoadOptions& options,
                                                     const std::vector<HostSettings>& hosts,
                                                     const settings::ValuePtr& facts,
                                                     Diagnostics& diagnostics) {
  BoundCluster bound =
      inventory::bind(hosts, facts ? hosts_in_facts(*facts) : options.hosts, diagnostics);
  look_up_names(options, bound.cluster);
  if (facts) add_facts(*facts, bound.cluster, diagnostics);
  complete(bound);
  if (!hosts.empty()) {
    check_rules(all_rules(), bound, diagnostics);
    if (options.for_manifests) check_rules(rules::manifest_rules(), bound, diagnostics);
    if (options.for_replica) check_rules(rules::replica_rules(), bound, diagnostics);
  }
  // A reference may have put a secret where a name or an address belongs.
  for (const auto& secret : model::secrets_of(bound.cluster))
    diagnostics.concealed.add_secret(secret.reveal());
  diagnostics.conceal();
  if (!diagnostics.errors.empty()) return sorted(std::move(diagnostics.errors));
  std::ranges::sort(bound.cluster.nodes, {}, &model::Node::id);
  return Loaded{std::move(bound.cluster), std::move(diagnostics.warnings),
                std::move(diagnostics.notes)};
}

}  // namespace

std::optional<std::filesystem::path> vault_password_file(const LoadOptions& options) {
  if (options.vault_password_file) return options.vault_password_file;
  if (const char* named = std::getenv("ANSIBLE_VAULT_PASSWORD_FILE");
      named != nullptr && *named != '\0')
    return std::nullopt;
  std::error_code failure;
  const auto folder = std::filesystem::is_directory(options.inventory, failure)
                          ? options.inventory
                          : options.inventory.parent_path();
  auto file = folder / ".vault-password";
  if (std::filesystem::is_regular_file(file, failure)) return file;
  return std::nullopt;
}

std::expected<Loaded, model::Errors> load(const LoadOptions& options) {
  Diagnostics diagnostics;
  const auto facts = options.facts ? read_facts(*options.facts, diagnostics) : nullptr;
  if (!diagnostics.errors.empty()) return sorted(std::move(diagnostics.errors));
  if (!options.needs_positions) {
    Diagnostics unplaced = diagnostics;
    const auto hosts = settings_from_ansible(facts, unplaced);
    if (!hosts.empty())
      if (auto loaded = checked_cluster(options, hosts, facts, unplaced)) return loaded;
  }
  const auto hosts = settings_of_nodes(options, facts, diagnostics);
  if (hosts.empty() && !diagnostics.errors.empty()) return sorted(std::move(diagnostics.errors));
  if (hosts.empty()) refuse_empty(options, diagnostics);
  return checked_cluster(options, hosts, facts, diagnostics);
}

std::expected<model::Cluster, model::Errors> load_cluster(const LoadOptions& options) {
  auto loaded = load(options);
  if (!loaded) return std::unexpected(std::move(loaded.error()));
  return std::move(loaded->cluster);
}

}  // namespace pgmahout::inventory
