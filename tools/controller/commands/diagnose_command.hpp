#pragma once

#include <optional>
#include <stop_token>
#include <string>

#include "access.hpp"
#include "model/node_evidence.hpp"
#include "model/verification.hpp"

namespace pgmahout::cli {

/// Everything that diagnose collected from the cluster.
struct Seen {
  model::Reports reports;
  model::Evidences evidences;
  std::optional<model::Verification> verification;  ///< only from the controller
};

/// Writes the collected data, the diagnosis and the cluster's configuration to a new archive,
/// without secrets. Errors: refused if the file exists; failed.
[[nodiscard]] model::Result<void> write_diagnosis(const std::string& file, Access& access,
                                                  const Seen& seen, const std::string& diagnosis,
                                                  const std::stop_token& stop);

}  // namespace pgmahout::cli
