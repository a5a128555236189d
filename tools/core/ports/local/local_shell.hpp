#pragma once

#include "ports/shell.hpp"

namespace pgmahout::ports::local {

/// Runs commands on this host, each in its own process group, which is killed at the deadline. Not
/// for targets with an SSH endpoint.
class LocalShell : public Shell {
 public:
  [[nodiscard]] model::Result<ShellResult> run(const Target& target, const Command& command,
                                               const Deadline& deadline) override;
};

}  // namespace pgmahout::ports::local
