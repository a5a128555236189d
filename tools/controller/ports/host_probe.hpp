#pragma once

#include "model/bootstrap.hpp"
#include "ports/shell.hpp"

namespace pgmahout::ports {

/// Read-only probes of a host's SSH access, before anything is set up there.
class HostProbe {
 public:
  virtual ~HostProbe() = default;

  /// The key that the host presents, pinned or not. Does not log in.
  [[nodiscard]] virtual model::Result<model::HostKey> host_key(const Target& target,
                                                               const Deadline& deadline) = 0;
  /// The first line that the host's sshd sends. Does not log in.
  [[nodiscard]] virtual model::Result<std::string> greeting(const Target& target,
                                                            const Deadline& deadline) = 0;
  /// Whether the host accepts the key or password of the endpoint's user.
  /// Errors: no_answer; refused if the host key is not the pinned one.
  [[nodiscard]] virtual model::Result<bool> lets_in(const Target& target,
                                                    const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
