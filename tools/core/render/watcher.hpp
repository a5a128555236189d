#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/layout.hpp"
#include "render/render.hpp"

namespace pgmahout::render {

/// A host that runs Prometheus and Alertmanager for the cluster.
struct Watcher {
  std::string address;
  std::vector<std::string> all;  ///< addresses of all such hosts, including this one
  std::string seen_at;           ///< the address at which users open its web page
};

/// The configuration and units of both. Errors: invalid.
[[nodiscard]] model::Result<std::vector<RenderedFile>> watcher_files(const model::Cluster& cluster,
                                                                     const model::Layout& layout,
                                                                     const Watcher& watcher);

}  // namespace pgmahout::render
