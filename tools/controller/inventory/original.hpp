#pragma once

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::inventory {

/// The original of a copy, with its repository as the copy's nodes may read it: with the copy's
/// key, or at `mounted_at` if that is given. Kind refused: the two clusters are not apart, do not
/// fit, or there is no way to read that could not also write.
[[nodiscard]] model::Result<model::Cluster> readable_original(model::Cluster original,
                                                              const model::Cluster& copy,
                                                              const std::string& mounted_at);

}  // namespace pgmahout::inventory
