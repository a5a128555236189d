#include "controller/act/init/first_site.hpp"

#include <sstream>

#include "controller/inventory/init/new_files.hpp"
#include "controller/inventory/load.hpp"
#include "controller/inventory/vault.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

// Each site has a Proxmox of its own.
model::Secret without_proxmox_token(const std::string& secrets) {
  std::string kept;
  std::istringstream lines(secrets);
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with("pgmahout_proxmox_token:")) kept += line + "\n";
  return model::Secret(kept);
}

model::Result<SharedWithFirstSite> read_shared(const std::filesystem::path& directory,
                                               const model::Secret& password) {
  const auto vault = ports::read_file(directory / inventory::kVaultFile);
  const auto databases = ports::read_file(directory / inventory::kDatabasesFile);
  if (!vault || !databases)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "the inventory to follow is not as pgmahout init writes it: " +
                (vault ? databases : vault).error().what,
        .hint = "copy it, change its hosts and addresses, and set pgmahout_follows in the copy"});
  const auto secrets = inventory::Vault(password).open(*vault);
  if (!secrets) return std::unexpected(secrets.error());
  return SharedWithFirstSite{without_proxmox_token(*secrets), *databases};
}

}  // namespace

std::expected<FirstSite, model::Errors> read_first_site(
    const std::filesystem::path& directory,
    const std::optional<std::filesystem::path>& password_file) {
  const inventory::LoadOptions options{.inventory = directory,
                                       .vault_password_file = password_file};
  auto cluster = inventory::load_cluster(options);
  if (!cluster) return std::unexpected(cluster.error());
  if (cluster->other_site.exists())
    return std::unexpected(model::Errors{{.kind = model::ErrorKind::refused,
                                          .what = cluster->name + " has another site already",
                                          .hint = "remove that setting from its inventory first"}});
  const auto password = inventory::find_vault_password(inventory::vault_password_file(options));
  auto shared = password ? read_shared(directory, *password) : std::unexpected(password.error());
  if (!shared) return std::unexpected(model::Errors{shared.error()});
  shared->first = *cluster;
  return FirstSite{directory, *std::move(cluster), {*password, password_file}, *std::move(shared)};
}

model::OtherSite as_followed(const FirstSite& first) {
  model::OtherSite site{.begins_as_follower = true};
  for (const auto& node : first.cluster.servers()) site.addresses.push_back(node.address);
  return site;
}

model::Result<std::string> tell_first_site(const FirstSite& first,
                                           const model::NewInventory& second) {
  model::OtherSite site;
  for (const auto& node : second.nodes)
    if (!node.witness) site.addresses.push_back(node.address);
  const auto file = inventory::other_site_file(site);
  const auto path = first.directory / file.path;
  auto done = ports::write_file(path, file.content);
  if (done)
    return "added " + path.string() +
           "; run bootstrap with that inventory first, so that it admits this site. List your "
           "clients' networks in pgmahout_client_networks of both";
  done.error().kind = model::ErrorKind::incomplete;
  done.error().hint = "set pgmahout_followed_by there to the addresses of this site's servers";
  return std::unexpected(done.error());
}

}  // namespace pgmahout::act
