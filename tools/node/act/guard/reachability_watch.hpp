#pragma once

#include <vector>

#include "model/link.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Tests continuously whether this node can reach every node by SSH and SQL, and records the
/// results for its status report. A failover would find out too late that sshd rejects it.
class ReachabilityWatch {
 public:
  explicit ReachabilityWatch(const Context& context);

  /// Runs the tests that are due, with new logins over `shell`: one working node in each turn,
  /// and every failing route, less often if sshd rejected the login. A new failure counts only if
  /// it persists a moment later.
  void poll(ports::Shell& shell) const;

 private:
  [[nodiscard]] std::vector<model::Link> try_all(ports::Shell& shell,
                                                 const std::vector<model::Link>& noted) const;
  [[nodiscard]] bool has_turn(const model::Node& node) const;
  [[nodiscard]] bool is_due(const model::Link* noted, const model::Node& node) const;

  const Context& context_;
  ports::Duration between_turns_;
};

/// Runs a ReachabilityWatch until the service is stopped.
void watch_reachability(const Context& context, const NewShell& new_shell);

}  // namespace pgmahout::act
