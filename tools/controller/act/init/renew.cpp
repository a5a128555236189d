#include "controller/act/init/renew.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "controller/inventory/document.hpp"
#include "controller/inventory/init/new_files.hpp"
#include "controller/inventory/init/new_secrets.hpp"
#include "controller/inventory/vault.hpp"
#include "model/server_certificate.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;
using model::Result;

// The key for pool_passwd is not renewed: it never leaves a node, and what it protects is renewed.
constexpr std::array<const char*, 3> kRenewed{
    "pgmahout_postgres_password", "pgmahout_replication_password", "pgmahout_pgpool_password"};
constexpr const char* kOfWatchdogs = "pgmahout_watchdog_key";

// Replaces the "key:" line and the indented lines below it, or appends the variable.
void set_variable(std::string& text, const std::string& key, const std::string& value) {
  const std::string line = key + ": " + value + (value.ends_with('\n') ? "" : "\n");
  std::size_t from = text.starts_with(key + ":") ? 0 : text.find("\n" + key + ":");
  if (from == std::string::npos) {
    text += (text.ends_with('\n') ? "" : "\n") + line;
    return;
  }
  if (text[from] == '\n') ++from;
  std::size_t end = text.find('\n', from);
  while (end != std::string::npos && end + 1 < text.size() &&
         (text[end + 1] == ' ' || text[end + 1] == '\n'))
    end = text.find('\n', end + 1);
  text.replace(from, end == std::string::npos ? std::string::npos : end + 1 - from, line);
}

struct OpenVault {
  fs::path file;
  model::Secret password;
  std::string before;  ///< the file's original content; empty: it did not exist
  std::string text;
};

fs::path vault_of(const inventory::LoadOptions& load) {
  std::error_code failure;
  const bool directory = fs::is_directory(load.inventory, failure);
  return (directory ? load.inventory : load.inventory.parent_path()) / inventory::kVaultFile;
}

Result<OpenVault> open_vault(const inventory::LoadOptions& load) {
  auto password = inventory::find_vault_password(inventory::vault_password_file(load));
  if (!password) return std::unexpected(password.error());
  OpenVault vault{.file = vault_of(load), .password = *std::move(password), .text = "---\n"};
  std::error_code failure;
  if (!fs::exists(vault.file, failure)) return vault;
  const auto content = ports::read_file(vault.file);
  if (!content) return std::unexpected(content.error());
  vault.before = *content;
  if (!inventory::Vault::is_vault(*content))
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = vault.file.string() + " is not encrypted as a whole",
                     .hint = "change its secrets by hand, or encrypt it: ansible-vault encrypt"});
  auto text = inventory::Vault(vault.password).open(*content);
  if (!text) return std::unexpected(text.error());
  vault.text = *std::move(text);
  return vault;
}

// The variables whose values are passwords of the applications' roles.
std::vector<std::string> variables_of_users(const OpenVault& vault, const model::Cluster& cluster) {
  inventory::Diagnostics ignored;
  const auto document = inventory::read_document({vault.text, vault.file.string()}, ignored);
  std::vector<std::string> names;
  if (!document || !(*document)->map()) return names;
  for (const auto& entry : *(*document)->map())
    if (entry.value->text() && !entry.key.starts_with("pgmahout_") &&
        std::ranges::any_of(cluster.postgresql.users, [&](const model::DatabaseUser& user) {
          return !user.password.empty() && user.password.reveal() == *entry.value->text();
        }))
      names.push_back(entry.key);
  return names;
}

Result<void> renew_passwords(OpenVault& vault, const std::vector<std::string>& names) {
  for (const auto& name : names) {
    const auto password = inventory::new_password();
    if (!password) return std::unexpected(password.error());
    set_variable(vault.text, name, "\"" + password->reveal() + "\"");
  }
  return {};
}

// The previous authority is kept until the next renewal, so that servers that still have its
// certificates stay trusted.
Result<void> renew_authority(OpenVault& vault, const model::Cluster& cluster) {
  const auto authority = model::new_authority(cluster.name, std::time(nullptr));
  if (!authority) return std::unexpected(authority.error());
  const std::string before =
      cluster.tls.authorities.empty() ? "" : model::first_of(cluster.tls.authorities);
  set_variable(vault.text, "pgmahout_tls_ca",
               inventory::yaml_lines(authority->certificate + before));
  set_variable(vault.text, "pgmahout_tls_ca_key", inventory::yaml_lines(authority->key.reveal()));
  return {};
}

// Neither Ansible nor pgmahout reads hidden files.
fs::path copy_of(const OpenVault& vault) { return vault.file.parent_path() / ".vault.before"; }

Result<void> write_vault(const OpenVault& vault) {
  const auto content = inventory::sealed(model::Secret(vault.text), vault.password);
  if (!content) return std::unexpected(content.error());
  if (const auto made = ports::make_directories(vault.file.parent_path()); !made) return made;
  std::vector<ports::FileContent> files{{vault.file, *content}};
  if (!vault.before.empty()) files.insert(files.begin(), {copy_of(vault), vault.before});
  return ports::replace_files(files);
}

// The renewed variables that did not take effect, because another file overrides the vault.
std::vector<std::string> not_taken(const model::Cluster& before, const model::Cluster& after,
                                   const std::vector<std::string>& renewed) {
  std::vector<std::string> names;
  const auto compare = [&](const char* name, const model::Secret& old, const model::Secret& now) {
    if (old == now && std::ranges::contains(renewed, name)) names.emplace_back(name);
  };
  compare(kRenewed[0], before.postgresql.superuser_password, after.postgresql.superuser_password);
  compare(kRenewed[1], before.postgresql.replication_password,
          after.postgresql.replication_password);
  compare(kRenewed[2], before.pgpool.password, after.pgpool.password);
  compare(kOfWatchdogs, before.pgpool.watchdog_key, after.pgpool.watchdog_key);
  compare("pgmahout_tls_ca", before.tls.authority_key, after.tls.authority_key);
  return names;
}

std::unexpected<model::Errors> put_back(const OpenVault& vault,
                                        const Result<std::string>& earlier_copy,
                                        model::Errors why) {
  std::error_code failure;
  if (vault.before.empty())
    fs::remove(vault.file, failure);
  else if (const auto done = ports::write_file(vault.file, vault.before); !done)
    why.push_back(done.error());
  // The cluster may still run with the secrets of the earlier copy.
  if (earlier_copy)
    if (const auto done = ports::write_file(copy_of(vault), *earlier_copy); !done)
      why.push_back(done.error());
  return std::unexpected(std::move(why));
}

}  // namespace

std::expected<RenewedSecrets, model::Errors> renew_secrets(const RenewSecrets& request) {
  const auto before = inventory::load_cluster(request.load);
  if (!before) return std::unexpected(before.error());
  auto vault = open_vault(request.load);
  if (!vault) return std::unexpected(model::Errors{vault.error()});
  std::vector<std::string> names(kRenewed.begin(), kRenewed.end());
  if (request.watchdog) names.emplace_back(kOfWatchdogs);
  if (request.users) std::ranges::copy(variables_of_users(*vault, *before), back_inserter(names));
  const bool given = !before->nodes.front().given_certificate.empty();
  const auto earlier_copy = ports::read_file(copy_of(*vault));
  const auto renewed = renew_passwords(*vault, names);
  const auto signing = given ? Result<void>{} : renew_authority(*vault, *before);
  const auto written = renewed && signing ? write_vault(*vault) : Result<void>{};
  for (const auto* step : {&renewed, &signing, &written})
    if (!*step) return std::unexpected(model::Errors{step->error()});
  if (!given) names.emplace_back("pgmahout_tls_ca");
  const auto after = inventory::load_cluster(request.load);
  if (!after) return put_back(*vault, earlier_copy, after.error());
  const auto ignored = not_taken(*before, *after, names);
  if (!ignored.empty())
    return put_back(
        *vault, earlier_copy,
        {{.kind = model::ErrorKind::refused,
          .what = "another file of the inventory sets " + ignored.front() + " and overrides " +
                  vault->file.string(),
          .hint = "remove it from that file, and run this again; nothing was changed"}});
  return RenewedSecrets{vault->file.string(), std::move(names)};
}

}  // namespace pgmahout::act
