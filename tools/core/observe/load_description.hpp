#pragma once

#include <filesystem>

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::observe {

/// Reads the cluster description (model/description.hpp) that a node has instead of the inventory.
/// Errors: invalid, with the file's name.
[[nodiscard]] model::Result<model::Cluster> load_description(const std::filesystem::path& path);

}  // namespace pgmahout::observe
