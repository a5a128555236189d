#pragma once

#include <cstdint>
#include <string>

#include "model/cluster_status.hpp"

namespace pgmahout::cli {

/// The page that Prometheus serves, as one self-contained file with this status embedded.
[[nodiscard]] std::string status_page(const model::ClusterStatus& status, std::int64_t at);

}  // namespace pgmahout::cli
