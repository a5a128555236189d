#include <array>

#include "controller/decide/preflight/preflight_tables.hpp"

namespace pgmahout::decide {

namespace {

constexpr const char* kNewerThanKnown = " is newer than those that the roles are written for";

// Drops a suffix: "2.19.0b1" becomes "2.19.0".
std::string numbers_of(const std::string& version) {
  const auto end = version.find_first_not_of("0123456789.");
  std::string numbers = version.substr(0, end);
  while (numbers.ends_with('.')) numbers.pop_back();
  return numbers;
}

// Parses the first three numbers.
model::Result<model::Version> parsed_version(const std::string& text) {
  std::string numbers = numbers_of(text);
  std::size_t dots = 0;
  for (std::size_t at = 0; at < numbers.size(); ++at)
    if (numbers[at] == '.' && ++dots == 3) numbers.resize(at);
  return model::parse_version(numbers);
}

Outcome judge_ansible(const PreflightSituation& situation) {
  const auto& here = situation.seen.controller;
  const auto& limits = situation.limits;
  const std::string wanted = "wanted: " + model::to_string(limits.ansible_at_least) + " or newer";
  Outcome outcome;
  const auto version = parsed_version(here.ansible_version);
  if (!version)
    outcome.fail("ansible-playbook does not report its version (" + wanted + ")" +
                 (here.error.empty() ? "" : ": " + here.error));
  else if (*version < limits.ansible_at_least)
    outcome.fail("ansible-core is " + here.ansible_version + ", " + wanted);
  else if (*version >= limits.ansible_below)
    outcome.add(model::Verdict::warn, "ansible-core " + here.ansible_version + kNewerThanKnown);
  return outcome;
}

Outcome judge_collections(const PreflightSituation& situation) {
  const auto& here = situation.seen.controller;
  Outcome outcome;
  if (here.ansible_version.empty()) {
    outcome.add(model::Verdict::skipped, "there is no Ansible to ask");
    return outcome;
  }
  for (const auto& needed : needed_collections()) {
    const std::string name(needed.name);
    const auto found = here.collections.find(name);
    const std::string wanted = " (wanted: " + model::to_string(needed.at_least) + " or newer)";
    if (found == here.collections.end()) {
      outcome.fail(name + " is not installed" + wanted);
      continue;
    }
    const auto version = parsed_version(found->second);
    if (!version || *version < needed.at_least)
      outcome.fail(name + " is " + found->second + wanted);
    else if (version->major_number >= needed.below)
      outcome.add(model::Verdict::warn, name + " " + found->second + kNewerThanKnown);
  }
  return outcome;
}

constexpr auto kControllerChecks = std::to_array<PreflightRule>({
    {"controller.ansible", "ansible-core on the controller is a supported version",
     "install a supported version of ansible-core on this machine", judge_ansible},
    {"controller.collections", "the collections that the roles use are installed here",
     "install the package ansible of Debian 12, Ubuntu 24.04 or newer, or run ansible-galaxy "
     "collection install -r requirements.yml (the file is beside site.yml)",
     judge_collections},
});

}  // namespace

std::span<const PreflightRule> controller_checks() { return kControllerChecks; }

}  // namespace pgmahout::decide
