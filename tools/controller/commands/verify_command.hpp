#pragma once

#include <stop_token>

#include "controller/decide/verify/verify.hpp"
#include "ports/shell.hpp"

namespace pgmahout::cli {

/// Time limits and thresholds of a verification.
struct VerifySettings {
  int deadline_seconds = 30;  ///< a node that has not answered by then is silent
  int settle_seconds = 0;     ///< how long to retry while a check fails
  decide::VerifyLimits limits;
};

/// The ports used to query the nodes.
struct VerifyPorts {
  ports::Shell& shell;
  ports::Clock& clock;
  std::stop_token stop;
};

/// Checks on every node that the cluster matches the inventory. Retries during the settle time and
/// prints the failing checks to standard error. Gathers the host facts first unless `has_facts`.
/// Errors: the files cannot be rendered.
[[nodiscard]] model::Result<model::Verification> verify_cluster(model::Cluster cluster,
                                                                bool has_facts,
                                                                const VerifySettings& patience,
                                                                const VerifyPorts& io);

/// Error refused while the other site leads.
[[nodiscard]] model::Result<void> check_can_be_verified(const model::Cluster& cluster,
                                                        ports::Shell& shell,
                                                        const ports::Deadline& deadline);

/// verify_cluster() without retries. Gathering the facts and the checks share the one deadline.
[[nodiscard]] model::Result<model::Verification> verify_once(model::Cluster cluster,
                                                             const ports::Deadline& deadline);

}  // namespace pgmahout::cli
