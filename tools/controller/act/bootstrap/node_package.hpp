#pragma once

#include <filesystem>

#include "controller/model/update.hpp"

namespace pgmahout::act {

/// pgmahout's package for Debian nodes: the given file, or else the one that the role "tools" would
/// install. `root` is the directory of site.yml. An empty version means that there is no package.
/// Kind usage: the file cannot be read.
[[nodiscard]] model::Result<model::NodePackage> find_node_package(
    const std::filesystem::path& given, const std::filesystem::path& root);

}  // namespace pgmahout::act
