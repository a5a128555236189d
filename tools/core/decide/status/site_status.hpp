#pragma once

#include "decide/status/evidence.hpp"
#include "decide/status/finding_list.hpp"

namespace pgmahout::decide {

/// Whether the other site leads, or a change of site has left neither in the lead.
[[nodiscard]] bool site_follows(const Evidence& evidence);

/// None if there is no other site, or no node can tell.
[[nodiscard]] std::optional<model::SiteStatus> site_status(const Evidence& evidence);

void find_between_sites(const Evidence& evidence, Findings& findings);

}  // namespace pgmahout::decide
