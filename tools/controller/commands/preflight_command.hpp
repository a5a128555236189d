#pragma once

#include <stop_token>

#include "model/cluster.hpp"
#include "model/verification.hpp"
#include "ports/shell.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::cli {

/// Default time limit for probing a machine, including its package sources.
inline constexpr int kPreflightSeconds = 60;

/// The ports used to probe the machines.
struct Tools {
  ports::Shell& shell;
  ports::TaskRunner& runner;
  ports::Clock& clock;
  std::stop_token stop;
};

/// Probes all machines and evaluates the preflight checks.
[[nodiscard]] model::Verification run_preflight(const model::Cluster& cluster, const Tools& tools,
                                                int deadline_seconds);

}  // namespace pgmahout::cli
