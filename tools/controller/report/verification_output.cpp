#include "controller/report/verification_output.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <string_view>

#include "controller/report/entry.hpp"

namespace pgmahout::report {

namespace {

using model::Verdict;

constexpr std::array kVerdicts{Verdict::ok, Verdict::skipped, Verdict::warn, Verdict::no_answer,
                               Verdict::fail};

std::string check_text(const model::CheckResult& check, std::size_t id_width,
                       const TextStyle& style) {
  constexpr std::size_t kMargin = 11;  // the longest verdict and two blanks
  Entry entry{.mark = mark_of(check.verdict), .label = check.id, .what = check.title};
  if (check.verdict != Verdict::skipped) entry.next = check.remedy;
  entry.label.resize(id_width + 2, ' ');
  if (check.verdict != Verdict::ok) entry.evidence = check.evidence;
  return entry_text(entry, kMargin, style);
}

std::string summary_text(const model::Verification& verification, int width) {
  std::string text = "cluster " + verification.cluster + ": " +
                     std::to_string(verification.checks.size()) + " checks";
  std::string_view separator = ", ";
  for (const Verdict verdict : kVerdicts) {
    const int number = count(verification, verdict);
    if (number == 0) continue;
    text += std::string(separator) + std::to_string(number) + " " + std::string(to_string(verdict));
  }
  std::string wrapped;
  for (const std::string& line : wrap(text, width)) wrapped += line + "\n";
  return wrapped;
}

}  // namespace

std::string verification_text(const model::Verification& verification, const TextStyle& style,
                              bool verbose) {
  auto shown = verification.checks;
  if (!verbose)
    std::erase_if(shown, [](const auto& check) { return check.verdict == Verdict::ok; });
  std::size_t id_width = 0;
  for (const auto& check : shown) id_width = std::max(id_width, check.id.size());
  std::string text;
  for (const auto& check : shown) text += check_text(check, id_width, style);
  return text + summary_text(verification, style.width);
}

model::Verification without_repeats(model::Verification verification,
                                    const std::optional<model::Verification>& earlier) {
  if (!earlier) return verification;
  const auto was_shown = [&](const std::string& line) {
    return std::ranges::any_of(earlier->checks, [&](const model::CheckResult& check) {
      return check.verdict == Verdict::warn &&
             std::ranges::any_of(check.evidence,
                                 [&](const std::string& shown) { return shown.starts_with(line); });
    });
  };
  for (auto& check : verification.checks)
    if (check.verdict == Verdict::warn && std::erase_if(check.evidence, was_shown) > 0)
      check.evidence.emplace_back("see the warning of the preflight checks above");
  return verification;
}

nlohmann::ordered_json verification_document(const model::Verification& verification) {
  nlohmann::ordered_json summary;
  for (const Verdict verdict : kVerdicts)
    summary[std::string(to_string(verdict))] = count(verification, verdict);
  nlohmann::ordered_json checks = nlohmann::ordered_json::array();
  for (const auto& check : verification.checks)
    checks.push_back({{"id", check.id},
                      {"title", check.title},
                      {"verdict", to_string(check.verdict)},
                      {"evidence", check.evidence},
                      {"remedy", check.remedy}});
  return {{"version", 1},
          {"cluster", verification.cluster},
          {"exit_code", to_int(exit_code(verification))},
          {"summary", summary},
          {"checks", checks}};
}

std::string verification_json(const model::Verification& verification) {
  // Evidence quotes the servers, whose encoding may not be UTF-8.
  const auto replace = nlohmann::ordered_json::error_handler_t::replace;
  return verification_document(verification).dump(2, ' ', false, replace) + "\n";
}

}  // namespace pgmahout::report
