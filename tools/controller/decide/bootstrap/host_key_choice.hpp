#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/bootstrap.hpp"

namespace pgmahout::decide {

/// The host key options from the command line.
struct HostKeyTrust {
  std::map<std::string, std::string> fingerprints;  ///< "SHA256:..." by node
  bool accept_new = false;                          ///< trust any key of an unknown machine
};

/// What to do with the keys that the machines present.
struct HostKeyChoice {
  std::vector<model::HostKey> to_pin;  ///< already approved by the user
  std::vector<model::HostKey> to_ask;  ///< unknown; the user must confirm them
  model::Errors refusals;              ///< kind refused; if there are any, pin nothing
};

/// Leaves a pinned key alone. Always refuses a changed key, and a key that differs from the given
/// fingerprint. `known_hosts_file` is only used in messages.
[[nodiscard]] HostKeyChoice choose_host_keys(const std::vector<model::HostKey>& shown,
                                             const HostKeyTrust& trust,
                                             const std::string& known_hosts_file);

/// Parses "NODE=SHA256:...". Anything else is an error of kind usage.
[[nodiscard]] model::Result<std::pair<std::string, std::string>> read_fingerprint(
    const std::string& text);

}  // namespace pgmahout::decide
