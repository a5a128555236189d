#pragma once

#include <cstdint>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "render/manifest.hpp"

namespace pgmahout::act {

/// Adds a new certificate for each server that needs one according to its machine's facts: its
/// certificate is missing, is from another CA, lacks a name, or is past two thirds of its lifetime.
/// Adds nothing where the inventory provides the certificates. Errors: failed.
[[nodiscard]] model::Result<void> renew_certificates(const model::Cluster& cluster,
                                                     std::vector<render::RenderedHost>& hosts,
                                                     std::int64_t now);

}  // namespace pgmahout::act
