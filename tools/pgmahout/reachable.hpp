#pragma once

#include <expected>

#include "inventory/load.hpp"

namespace pgmahout::cli {

/// Loads an inventory in order to connect to its hosts, and adds the local ssh configuration for
/// each, such as a jump host. Errors: those of inventory::load, and options that ssh rejects.
[[nodiscard]] std::expected<inventory::Loaded, model::Errors> load_reachable(
    const inventory::LoadOptions& options);

}  // namespace pgmahout::cli
