#pragma once

#include <mutex>
#include <optional>

#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Polls the servers of all nodes on behalf of all tasks of a guard. A task that asks shortly after
/// another gets the cached result.
class ClusterPoller {
 public:
  struct Poll {
    model::Observation seen;
    ports::TimePoint begun;
  };

  explicit ClusterPoller(const Context& context);

  /// Polls all servers now. Waits the full `patience` for a server that does not answer.
  [[nodiscard]] Poll poll_now(ports::Duration patience = ports::Duration{2000});
  /// The last result if its poll began a moment ago; otherwise polls again.
  [[nodiscard]] Poll recent(ports::Duration patience = ports::Duration{2000});

  /// Says that all is well, so that the last result may serve for as long as the failover profile
  /// allows. Without effect if a server was silent in it. The next poll ends the rest.
  void rest();
  [[nodiscard]] bool is_resting();

  /// A context for further queries over the same sessions.
  [[nodiscard]] const Context& asking() const { return asking_; }

 private:
  [[nodiscard]] ports::Duration age() const;

  ports::SessionPool sessions_;
  const Context asking_;
  const ports::Duration rest_;  ///< what a rest adds to the second between two polls
  std::mutex mutex_;
  std::optional<Poll> last_;
  bool rests_ = false;
};

}  // namespace pgmahout::act
