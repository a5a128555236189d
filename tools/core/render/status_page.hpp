#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::render {

inline constexpr const char* kPageUser = "pgmahout";

/// The certificate and key of the page on the host with that address, as one file. The same
/// inventory gives the same bytes, so nothing need be known of the host.
[[nodiscard]] model::Result<std::string> page_certificate(const model::Cluster& cluster,
                                                          const std::string& address);

/// Prometheus's file for TLS and the login.
[[nodiscard]] model::Result<std::string> page_access(const model::Cluster& cluster,
                                                     const std::string& certificate_file);

}  // namespace pgmahout::render
