#include "controller/act/init/make_inventory.hpp"

#include <ctime>

#include "controller/act/init/place.hpp"
#include "controller/inventory/init/adopted.hpp"
#include "controller/inventory/init/new_secrets.hpp"
#include "controller/inventory/init/questions.hpp"
#include "controller/inventory/init/second_site.hpp"
#include "controller/inventory/load.hpp"
#include "controller/inventory/vault.hpp"
#include "model/server_certificate.hpp"

namespace pgmahout::act {

namespace fs = std::filesystem;

namespace {

// Otherwise a user who keeps the inventory in git would publish the password with the vault.
constexpr const char* kGitIgnore =
    "# The vault's password opens every secret of the cluster.\n"
    "/.vault-password\n";

model::Result<model::Secret> secrets_of_database(const MakeInventory& request) {
  if (request.shared)
    return model::Secret(request.shared->secrets.reveal() +
                         inventory::secret_access_text(request.shared->first, request.inventory));
  auto text = inventory::new_secrets_text();
  if (!text) return std::unexpected(text.error());
  const auto authority = model::new_authority(request.inventory.cluster_name, std::time(nullptr));
  if (!authority) return std::unexpected(authority.error());
  text = model::Secret(text->reveal() + inventory::authority_text(*authority).reveal());
  const auto users =
      request.inventory.adopted
          ? model::Result<model::Secret>(inventory::adopted_secrets(*request.inventory.adopted))
          : inventory::application_secret_text();
  if (!users) return std::unexpected(users.error());
  return model::Secret(text->reveal() + users->reveal());
}

model::Result<inventory::NewFile> vault_file(const MakeInventory& request) {
  auto text = secrets_of_database(request);
  if (!text) return std::unexpected(text.error());
  if (const auto& proxmox = request.inventory.proxmox)
    text = model::Secret(text->reveal() + "pgmahout_proxmox_token: " +
                         inventory::yaml_text(proxmox->settings.token.reveal()) + "\n");
  auto content = inventory::sealed(*text, request.key.password);
  if (!content) return std::unexpected(content.error());
  return inventory::NewFile{std::string(inventory::kVaultFile), *std::move(content), true};
}

model::Result<std::vector<inventory::NewFile>> all_files(const MakeInventory& request) {
  auto files = inventory::open_files(request.inventory);
  for (auto& file : files)
    if (request.shared && file.path == inventory::kDatabasesFile)
      file.content = request.shared->databases;
  if (request.shared)
    if (auto file = inventory::access_file(request.shared->first, request.inventory))
      files.push_back(*std::move(file));
  auto vault = vault_file(request);
  if (!vault) return std::unexpected(vault.error());
  files.push_back(*std::move(vault));
  if (request.key.file) return files;
  files.push_back(
      {std::string(inventory::kVaultPasswordFile), request.key.password.reveal() + "\n", true});
  files.push_back({".gitignore", kGitIgnore});
  return files;
}

// Warnings name the temporary directory. Replaces it with the final one.
std::string in_place(std::string text, const fs::path& written, const std::string& directory) {
  const std::string& away = written.native();
  if (text.starts_with(away)) text.replace(0, away.size(), directory);
  return text;
}

// Loads the written inventory just as later commands will.
model::Errors read_back(const MakeInventory& request, const fs::path& written,
                        model::MadeInventory& made) {
  const auto loaded = inventory::load({.inventory = written,
                                       .hosts = {.system = request.inventory.system},
                                       .vault_password = request.key.password});
  model::Errors errors;
  if (!loaded)
    for (const auto& error : loaded.error()) errors.push_back(inventory::with_option_names(error));
  else
    for (const auto* lines : {&loaded->warnings, &loaded->notes})
      for (const auto& line : *lines)
        made.warnings.push_back(in_place(line, written, request.directory));
  const bool knows_system = !request.inventory.system.empty();
  if (loaded && (knows_system || request.inventory.adopted)) {
    made.closes_pgpool = loaded->cluster.pgpool.is_for_nodes_only;
    made.lacks_pooler = knows_system && !loaded->cluster.pooler.wanted;
  }
  return errors;
}

std::string password_file(const MakeInventory& request) {
  if (request.key.file) return fs::absolute(*request.key.file).string();
  return (request.target / inventory::kVaultPasswordFile).string();
}

}  // namespace

model::Result<VaultKey> vault_key(const std::optional<fs::path>& password_file) {
  auto password =
      password_file ? inventory::find_vault_password(password_file) : inventory::new_password();
  if (!password) return std::unexpected(password.error());
  return VaultKey{*std::move(password), password_file};
}

std::expected<model::MadeInventory, model::Errors> make_inventory(const MakeInventory& request) {
  auto files = all_files(request);
  if (!files) return std::unexpected(model::Errors{files.error()});
  model::MadeInventory made{.inventory = request.inventory,
                            .directory = request.directory,
                            .vault_password_file = password_file(request),
                            .vault_password_is_new = !request.key.file.has_value(),
                            .warnings = request.inventory.cautions};
  for (const auto& file : *files) made.files.push_back(file.path);
  const auto check = [&](const fs::path& written) { return read_back(request, written, made); };
  const auto done = place({request.target, *std::move(files), check, request.stop});
  if (!done) return std::unexpected(done.error());
  return made;
}

}  // namespace pgmahout::act
