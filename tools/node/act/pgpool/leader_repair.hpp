#pragma once

#include <optional>
#include <set>
#include <string>

#include "decide/failover_decision.hpp"
#include "model/pgpool_view.hpp"
#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/guard/cluster_poller.hpp"
#include "node/act/pgpool/cached_answer.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act {

/// Kills the PCP sessions of a Pgpool-II that has stopped answering PCP. At the end of a failover
/// its main process waits for all of them (failover() in pgpool_main.c, pcp_exit_handler() in
/// pcp_child.c), and they have no timeout. One idle PCP client would block every later failover.
class PcpWatch {
 public:
  explicit PcpWatch(const Context& context) : context_(context) {}

  /// Call at every poll, with whether Pgpool-II answered.
  void poll(bool answered);

 private:
  const Context& context_;
  Stopwatch silent_;
};

/// The repairs that run on the watchdog leader:
/// - retries a refused or interrupted failover while there is no primary;
/// - makes a Pgpool-II that does not know the primary search again, which it never does by itself;
/// - restarts a Pgpool-II that has never finished its start;
/// - gives up leadership if only this host is cut off from the primary, because clients connect
/// through the leader. On every node it also runs the check for a Pgpool-II that does not answer
/// PCP.
class LeaderRepair {
 public:
  LeaderRepair(const Context& context, ClusterPoller& poller)
      : context_(context), poller_(poller), pcp_watch_(context) {}

  void poll();

 private:
  [[nodiscard]] bool answers_pcp();
  void retry(const model::Observation& seen);
  void yield(const model::Observation& seen);
  void repair_view(const model::Observation& seen);
  void restart_if_unready(bool is_ready);
  void attach_standby(const model::Node* detached_standby);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  ClusterPoller& poller_;
  PcpWatch pcp_watch_;
  CachedPgpoolView<model::BackendView> own_view_;
  CachedPgpoolView<model::BackendViews> views_;
  bool calm_ = false;        ///< all was well at the last poll
  std::set<int> answering_;  ///< nodes that answered at the last poll
  Stopwatch without_primary_;
  Stopwatch primary_unknown_;
  Stopwatch standby_detached_;
  Stopwatch cut_off_;
  Stopwatch unready_;
  BackOff retry_{ports::Duration{5000}, ports::Duration{60000}};
  BackOff yield_{ports::Duration{60000}, ports::Duration{600000}};
  BackOff restart_{ports::Duration{60000}, ports::Duration{600000}};
  std::set<int> answered_;  ///< nodes that answered at the last retry
  int rescans_ = 0;
};

}  // namespace pgmahout::act
