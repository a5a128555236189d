#pragma once

#include <optional>
#include <string>

#include "controller/inventory/init/new_files.hpp"

// A second site has the first one's data, and so gets its access rules, wherever that names them.
namespace pgmahout::inventory {

/// Nullopt if the first site has the defaults.
[[nodiscard]] std::optional<NewFile> access_file(const model::Cluster& first,
                                                 const model::NewInventory& second);

/// For the vault: the rules, if their options hold a secret.
[[nodiscard]] std::string secret_access_text(const model::Cluster& first,
                                             const model::NewInventory& second);

}  // namespace pgmahout::inventory
