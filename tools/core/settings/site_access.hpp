#pragma once

#include "model/cluster.hpp"

namespace pgmahout::settings {

/// Whether two sites admit the same roles in the same ways. Each has a network of its own, so the
/// rules for the networks of both count as one.
[[nodiscard]] bool have_same_access(const model::Cluster& one, const model::Cluster& other);

/// The first site's rules, with those for its network repeated for these networks.
[[nodiscard]] std::vector<model::HbaRule> for_both_sites(const model::Cluster& first,
                                                         const std::vector<model::HbaRule>& rules,
                                                         const std::vector<std::string>& networks);

}  // namespace pgmahout::settings
