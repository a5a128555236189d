#pragma once

#include <nlohmann/json.hpp>

#include "model/two_sites.hpp"

// For SiteRecord, NodeWal, SiteAnswer, SiteNote, and a vector of SiteServer.
namespace pgmahout::observe {

template <typename Part>
[[nodiscard]] nlohmann::json site_to_json(const Part& part);

template <typename Part>
[[nodiscard]] model::Result<Part> site_from_json(const nlohmann::json& document);

}  // namespace pgmahout::observe
