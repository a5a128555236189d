#pragma once

#include <string>

#include "node/act/context.hpp"
#include "node/act/guard/cluster_poller.hpp"
#include "node/act/records/last_observation.hpp"

namespace pgmahout::act {

/// Stops a primary that can commit without standbys when a failover has frozen one of them.
///
/// A failover that cannot reach the primary takes it for stopped once no standby has heard it for
/// the promotion wait. A primary that passed its gate meanwhile is heard by no standby either, and
/// keeps its quorum through a node that reaches both. That node is frozen more than a second before
/// the promotion, and this watch sees it there.
class FreezeWatch {
 public:
  FreezeWatch(const Context& context, const LastObservation& last_observation);

  /// Returns at once if the primary cannot commit without standbys.
  void run();
  void poll();

 private:
  [[nodiscard]] std::string find_failover();
  [[nodiscard]] bool is_unheard_primary() const;

  const Context& context_;
  const LastObservation& last_observation_;
  ClusterPoller poller_;
};

}  // namespace pgmahout::act
