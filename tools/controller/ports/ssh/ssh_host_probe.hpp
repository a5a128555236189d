#pragma once

#include "controller/ports/host_probe.hpp"

namespace pgmahout::ports::ssh {

/// Probes hosts over SSH. Thread-safe.
class SshHostProbe : public HostProbe {
 public:
  [[nodiscard]] model::Result<model::HostKey> host_key(const Target& target,
                                                       const Deadline& deadline) override;
  [[nodiscard]] model::Result<std::string> greeting(const Target& target,
                                                    const Deadline& deadline) override;
  [[nodiscard]] model::Result<bool> lets_in(const Target& target,
                                            const Deadline& deadline) override;
};

}  // namespace pgmahout::ports::ssh
