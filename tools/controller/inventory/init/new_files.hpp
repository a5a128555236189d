#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "controller/model/new_inventory.hpp"

namespace pgmahout::inventory {

/// A file of a new inventory.
struct NewFile {
  std::string path;  ///< relative to the inventory's directory
  std::string content;
  bool secret = false;  ///< readable by its owner only
};

/// The file with the secrets. It has no ".yml", because linters reject an encrypted file as invalid
/// YAML. Ansible reads it either way.
inline constexpr std::string_view kVaultFile = "group_vars/postgres/vault";
inline constexpr std::string_view kDatabasesFile = "group_vars/postgres/databases.yml";
/// Hidden, so that neither Ansible nor pgmahout reads it as part of the inventory.
inline constexpr std::string_view kVaultPasswordFile = ".vault-password";

/// The unencrypted files: the hosts, and the group variables by topic.
[[nodiscard]] std::vector<NewFile> open_files(const model::NewInventory& inventory);

/// The file with the setting that names the other site.
[[nodiscard]] NewFile other_site_file(const model::OtherSite& site);

/// The text as a literal YAML block, indented for a top-level key.
[[nodiscard]] std::string yaml_lines(const std::string& text);

/// The text as a YAML scalar, quoted where it could be read as anything else.
[[nodiscard]] std::string yaml_text(const std::string& text);

}  // namespace pgmahout::inventory
