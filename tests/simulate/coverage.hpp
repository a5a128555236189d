#pragma once

#include <map>
#include <string>

namespace pgmahout::simulate {

/// How often each event happened, by name.
using Counts = std::map<std::string, int>;

/// Counts a log message if coverage expects it.
void count_message(const std::string& process, const std::string& message, Counts& counts);

/// Prints how often each fault, plan step and decision happened. False if an expected one never
/// did.
[[nodiscard]] bool tell_coverage(const Counts& counts);

}  // namespace pgmahout::simulate
