#pragma once

#include <expected>
#include <filesystem>
#include <optional>
#include <stop_token>
#include <string>

#include "controller/model/new_inventory.hpp"
#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::act {

/// The password of a new vault, and the file that holds it.
struct VaultKey {
  model::Secret password;
  std::optional<std::filesystem::path> file;  ///< none: a new file in the inventory's directory
};

/// Reads the password from that file, or generates one. Errors: invalid (the file), failed.
[[nodiscard]] model::Result<VaultKey> vault_key(
    const std::optional<std::filesystem::path>& password_file);

/// A second site has the first one's data, and so its passwords, users and databases.
struct SharedWithFirstSite {
  model::Secret secrets;  ///< the text of the vault
  std::string databases;
  model::Cluster first;
};

/// The input of make_inventory().
struct MakeInventory {
  model::NewInventory inventory;
  std::string directory;         ///< as the user gave it
  std::filesystem::path target;  ///< its absolute path, from free_directory()
  VaultKey key;
  std::stop_token stop;
  std::optional<SharedWithFirstSite> shared;
};

/// Writes the inventory with new secrets in a vault, validates it with the loader, and moves it
/// into place atomically. Errors: invalid (validation errors, in terms of the command's options),
/// and those of place().
[[nodiscard]] std::expected<model::MadeInventory, model::Errors> make_inventory(
    const MakeInventory& request);

}  // namespace pgmahout::act
