#pragma once

#include <string>
#include <vector>

namespace pgmahout::ports::local {

/// The IP addresses that this machine's resolver gives for a host name; none when it fails.
[[nodiscard]] std::vector<std::string> addresses_of_host(const std::string& name);

}  // namespace pgmahout::ports::local
