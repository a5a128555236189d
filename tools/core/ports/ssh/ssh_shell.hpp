#pragma once

#include <list>
#include <mutex>

#include "ports/shell.hpp"
#include "ports/ssh/session.hpp"

namespace pgmahout::ports::ssh {

/// Runs commands over SSH. A connection whose command exited normally is reused for the same
/// endpoint, because a login costs more than most commands. Thread-safe: each running command has
/// its own connection. Only for targets with an SSH endpoint.
class SshShell : public Shell {
 public:
  [[nodiscard]] model::Result<ShellResult> run(const Target& target, const Command& command,
                                               const Deadline& deadline) override;

 private:
  struct Idle {
    Session session;
    TimePoint since;
  };

  [[nodiscard]] model::Result<Session> take(const Target& target, const Deadline& deadline);

  std::mutex mutex_;
  std::list<Idle> idle_;
};

}  // namespace pgmahout::ports::ssh
