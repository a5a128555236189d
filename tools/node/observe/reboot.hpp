#pragma once

#include <optional>
#include <string>

namespace pgmahout::observe {

/// Why this machine waits for a reboot; empty if it does not. `root` is prefixed to each path.
[[nodiscard]] std::string reason_to_reboot(std::optional<int> postmaster,
                                           const std::string& root = "");

}  // namespace pgmahout::observe
