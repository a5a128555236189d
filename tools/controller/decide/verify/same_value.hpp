#pragma once

#include <optional>
#include <string_view>

#include "model/inspection.hpp"

namespace pgmahout::decide {

/// Whether a value as PostgreSQL's configuration file writes it ("1GB", "on", "5min") is the one
/// that the server has. Units are converted as PostgreSQL does: to the parameter's base unit.
[[nodiscard]] bool same_postgresql_value(std::string_view rendered,
                                         const model::LiveParameter& live);

/// The same for Pgpool-II. PGPOOL SHOW ALL prints numbers in the largest unit that fits, without
/// type or base unit, so these are derived from the name.
[[nodiscard]] bool same_pgpool_value(std::string_view name, std::string_view rendered,
                                     std::string_view live);

/// A duration in seconds, the default unit: "2", "2s", "500ms"; nothing if it is not a duration.
[[nodiscard]] std::optional<double> seconds(std::string_view text);

}  // namespace pgmahout::decide
