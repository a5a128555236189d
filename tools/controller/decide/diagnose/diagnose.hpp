#pragma once

#include <string>

#include "controller/model/diagnosis.hpp"
#include "decide/status/status.hpp"
#include "model/node_evidence.hpp"
#include "model/verification.hpp"

namespace pgmahout::decide {

/// The input of diagnose(). `reports` and `evidences` are indexed by node id.
struct Symptoms {
  const model::Cluster& cluster;
  const model::Reports& reports;
  const model::Evidences& evidences;
  const model::Verification* verification = nullptr;  ///< null: there was no inventory
  StatusLimits limits;
};

/// The problems, the worst first, each with its consequences. `about` limits them to those that
/// concern that node; empty: all.
[[nodiscard]] model::Diagnoses diagnose(const Symptoms& symptoms, const std::string& about = "");

}  // namespace pgmahout::decide
