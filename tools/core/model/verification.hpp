#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/exit_code.hpp"

namespace pgmahout::model {

/// How one check ended, from best to worst.
enum class Verdict : std::uint8_t {
  ok,
  skipped,    ///< not evaluated because another check failed and reports the cause
  warn,       ///< works, but needs attention
  no_answer,  ///< a relevant node did not answer, so the result is unknown
  fail,
};

/// "ok", "skipped", "warn", "no answer", "fail".
[[nodiscard]] std::string_view to_string(Verdict verdict);

/// One named check and what it found.
struct CheckResult {
  std::string id;     ///< stable, "postgresql.one_primary"
  std::string title;  ///< what holds when it is ok
  Verdict verdict = Verdict::ok;
  std::vector<std::string> evidence;  ///< what was seen, one fact a line
  std::string remedy;                 ///< what to do next; empty when ok
};

/// All checks, in display order.
struct Verification {
  std::string cluster;
  std::vector<CheckResult> checks;
};

/// The number of checks with that verdict.
[[nodiscard]] int count(const Verification& verification, Verdict verdict);

/// 1 if a check failed, else 7 if a node did not answer, else 0. Warnings do not count. Nor do
/// skipped checks, which always accompany a failed one.
[[nodiscard]] ExitCode exit_code(const Verification& verification);

}  // namespace pgmahout::model
