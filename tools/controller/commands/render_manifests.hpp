#pragma once

#include <expected>
#include <string>
#include <vector>

#include "controller/act/rendered_tree.hpp"
#include "controller/inventory/load.hpp"

namespace pgmahout::cli {

struct ManifestOptions {
  bool replica = false;
  bool secrets = false;
};

struct Manifests {
  std::vector<act::OutputFile> files;
  std::string remarks;  ///< for the user: what they lack
};

/// CloudNativePG's manifests for an inventory. For a replica it asks the running primary.
[[nodiscard]] std::expected<Manifests, model::Errors> render_manifests(
    inventory::LoadOptions load, const ManifestOptions& options);

}  // namespace pgmahout::cli
