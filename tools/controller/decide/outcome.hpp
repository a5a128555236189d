#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/error.hpp"
#include "model/stack.hpp"
#include "model/verification.hpp"

namespace pgmahout::decide {

/// What a check found: a verdict, and evidence with one fact a line.
struct Outcome {
  model::Verdict verdict = model::Verdict::ok;
  std::vector<std::string> evidence;

  /// Keeps the worse verdict and the evidence of both.
  void merge(const Outcome& other);
  /// Merges the outcome of one node, with its name before each line.
  void merge(const std::string& node, Outcome other);
  /// Adds evidence, and raises the verdict to `at_least`.
  void add(model::Verdict at_least, std::string text);
  void fail(std::string text) { add(model::Verdict::fail, std::move(text)); }
  /// Adds evidence without changing the verdict.
  void note(std::string text) { add(model::Verdict::ok, std::move(text)); }
};

/// A check that passes, with a line of evidence.
[[nodiscard]] Outcome ok_because(const std::string& reason);

/// The outcome of a request that returned an error: "no answer" if none came, else "fail".
[[nodiscard]] Outcome failed_request(const model::Error& error);

/// How `pgmahout diagnose` reports a check of verify that failed.
enum class InDiagnose : std::uint8_t {
  inventory_differs,
  kernel_settings,
  covered,  ///< not at all: another diagnosis reports the same problem, or its cause
};

/// One check of verify or preflight. Its row is in the same file as its judge.
template <typename Input>
struct Check {
  std::string_view id;
  std::string_view title;   ///< what holds when the check is ok
  std::string_view remedy;  ///< what to do when it is not
  Outcome (*judge)(const Input&);
  InDiagnose in_diagnose = InDiagnose::inventory_differs;
  model::OnlyFor only = std::nullopt;
};

/// Runs the checks that apply to the cluster's stack, in order.
template <typename Input>
[[nodiscard]] model::Verification run_checks(std::span<const Check<Input>> checks,
                                             const Input& input) {
  model::Verification verification{.cluster = input.cluster.name, .checks = {}};
  for (const Check<Input>& check : checks) {
    if (!model::applies(check.only, input.cluster)) continue;
    Outcome outcome = check.judge(input);
    const bool ok = outcome.verdict == model::Verdict::ok;
    verification.checks.push_back({.id = std::string(check.id),
                                   .title = std::string(check.title),
                                   .verdict = outcome.verdict,
                                   .evidence = std::move(outcome.evidence),
                                   .remedy = std::string(ok ? "" : check.remedy)});
  }
  return verification;
}

/// The rows of several subjects in one table.
template <typename Row>
[[nodiscard]] std::vector<Row> all_rows(std::initializer_list<std::span<const Row>> subjects) {
  std::vector<Row> rows;
  for (const auto subject : subjects) rows.append_range(subject);
  return rows;
}

}  // namespace pgmahout::decide
