#pragma once

#include <filesystem>
#include <memory>
#include <vector>

#include "controller/inventory/diagnostics.hpp"
#include "controller/inventory/document.hpp"
#include "controller/inventory/groups.hpp"
#include "controller/inventory/vault.hpp"

namespace pgmahout::inventory {

/// Parses a file of variables or hosts, decrypting it first if it is a vault. On failure, adds an
/// error to `diagnostics` and returns null.
[[nodiscard]] settings::ValuePtr read_value(const std::filesystem::path& path, const Vault& vault,
                                            Diagnostics& diagnostics);

/// Reads inventory files, and every inventory file of a directory in alphabetical order, into
/// `groups`. Scripts, inventory plugins, INI and TOML are reported as errors: they need Ansible.
void read_inventories(const std::vector<std::filesystem::path>& inventories, const Vault& vault,
                      Groups& groups, Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
