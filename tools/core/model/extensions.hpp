#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.hpp"

// An extension's package and its preloaded library follow from its name.
namespace pgmahout::model {

/// The package that brings an extension.
struct ExtensionPackage {
  std::string name;
  std::string control_file;  ///< a node that has it from elsewhere needs no package
};

/// The packages of the inventory's extensions on that node. An extension that comes with the
/// server has none, nor has one that we do not know.
[[nodiscard]] std::vector<ExtensionPackage> extension_packages(const Cluster& cluster,
                                                               const Node& node);

/// The user's parameters, and what the extensions need besides. A library that the user preloads
/// already keeps the parameters that it has.
[[nodiscard]] Parameters with_extensions(Parameters settings,
                                         const std::vector<Extension>& extensions);

/// Whether the extension works only if shared_preload_libraries names it.
[[nodiscard]] bool needs_preloading(std::string_view extension);

}  // namespace pgmahout::model
