#pragma once

#include <optional>
#include <string>
#include <vector>

#include "controller/decide/diagnose/diagnose.hpp"
#include "decide/rule_book.hpp"

namespace pgmahout::decide {

/// One occurrence of a problem of the rule book.
struct Sighting {
  DiagnosisId rule;
  std::string node;                         ///< empty: the whole cluster
  std::vector<std::string> evidence;        ///< one fact a line
  std::optional<model::Severity> severity;  ///< overrides the rule's
  std::string next;                         ///< likewise, unless it is empty
};

/// A sighting for every finding of the status, and for what the logs, the machines and verify show
/// beyond them. Sorted like the rule book.
[[nodiscard]] std::vector<Sighting> find_causes(const Symptoms& symptoms);

/// Whether `effect` follows from `cause`, and so needs no repair of its own.
[[nodiscard]] bool explains(const model::Diagnosis& cause, const model::Diagnosis& effect);

}  // namespace pgmahout::decide
