#pragma once

#include <expected>
#include <filesystem>
#include <functional>
#include <stop_token>
#include <vector>

#include "controller/inventory/init/new_files.hpp"
#include "model/error.hpp"

namespace pgmahout::act {

/// The absolute path of a directory that is absent or empty. Errors: refused (the path is in use),
/// usage (Ansible would not accept the name), failed.
[[nodiscard]] model::Result<std::filesystem::path> free_directory(
    const std::filesystem::path& directory);

/// A new directory to create atomically.
struct Placement {
  std::filesystem::path target;  ///< from free_directory()
  std::vector<inventory::NewFile> files;
  /// Validates the written files. Any error keeps them from being moved into place.
  std::function<model::Errors(const std::filesystem::path& written)> check;
  std::stop_token stop;
};

/// Writes the files to a private directory next to the target, checks them, and renames them into
/// place durably. A failure before the rename leaves nothing behind. Errors: those of the check,
/// refused (the target came into use meanwhile), failed, interrupted, and incomplete (the files are
/// in place but may not survive a power loss).
[[nodiscard]] std::expected<void, model::Errors> place(const Placement& placement);

}  // namespace pgmahout::act
