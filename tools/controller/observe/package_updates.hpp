#pragma once

#include <string>
#include <string_view>

#include "controller/model/update.hpp"
#include "model/cluster.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// A command that checks a machine for updates of the cluster's packages. It changes nothing: the
/// package lists go into a temporary directory, and apt only simulates.
[[nodiscard]] ports::Command package_question(const model::Cluster& cluster,
                                              const model::Node& node, bool of_system = false);

/// Parses the command's output. Accepts any input and ignores unknown lines.
[[nodiscard]] model::PackageReport read_package_report(std::string_view output);

}  // namespace pgmahout::observe
