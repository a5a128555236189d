#pragma once

#include <optional>
#include <string>

#include "controller/model/change.hpp"
#include "controller/report/text_style.hpp"
#include "model/error.hpp"

namespace pgmahout::report {

/// The proposal as text: the number of checks that hold, those that failed, and the steps.
[[nodiscard]] std::string proposal_text(const model::Proposal& proposal, const TextStyle& style);

/// "1 of 12 checks failed"
[[nodiscard]] std::string failed_checks(const model::Proposal& proposal);

/// The result as a sentence or two.
[[nodiscard]] std::string result_text(const model::ChangeResult& result);

/// The change as JSON, see docs/schemas/change.json. There is no result after a dry run, a refusal
/// or a failure.
struct ChangeReport {
  const model::Proposal& proposal;
  bool dry_run = false;
  std::optional<model::ChangeResult> result;
  std::optional<model::Error> error;
  int exit_code = 0;
};
[[nodiscard]] std::string change_json(const ChangeReport& report);

}  // namespace pgmahout::report
