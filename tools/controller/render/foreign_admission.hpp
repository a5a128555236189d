#pragma once

#include <functional>
#include <string>

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::render {

/// A script for psql on the primary of another tool. It creates the cluster's own roles, with
/// verifiers in place of their passwords, and names the lines for pg_hba.conf.
[[nodiscard]] model::Result<std::string> foreign_admission(
    const model::Cluster& cluster, const std::function<std::string()>& new_salt);

}  // namespace pgmahout::render
