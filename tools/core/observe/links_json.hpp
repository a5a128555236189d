#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "model/error.hpp"
#include "model/link.hpp"

namespace pgmahout::observe {

/// A node's connectivity checks, as its agent sends them.
[[nodiscard]] nlohmann::json links_to_json(const std::vector<model::Link>& links);

/// Reads what links_to_json() wrote. Errors: failed, if the document has another form.
[[nodiscard]] model::Result<std::vector<model::Link>> links_from_json(
    const nlohmann::json& document);

/// The record of a node's connectivity checks, stamped with the uptime in milliseconds.
[[nodiscard]] std::string links_to_text(const std::vector<model::Link>& links, std::int64_t uptime);

/// Reads that record. Empty if it is unreadable or more than 90 s old at `uptime`, which means that
/// the checks are not running.
[[nodiscard]] std::vector<model::Link> links_from_text(const std::string& text,
                                                       std::int64_t uptime);

}  // namespace pgmahout::observe
