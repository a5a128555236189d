#pragma once

#include <map>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/guard/cluster_poller.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// Triggers a health check in the local Pgpool-II for a server that does not answer. Pgpool-II's
/// own checks are infrequent, because each is a login. The votes of all Pgpool-IIs still decide
/// whether the server is replaced.
class HealthCheckTrigger {
 public:
  HealthCheckTrigger(const Context& context, ClusterPoller& poller, const settings::Timers& timers)
      : context_(context), poller_(poller), timers_(timers) {}

  /// One poll. Takes at most as long as a server may be silent before it is checked.
  void poll();

 private:
  struct Silence {
    ports::TimePoint since;
    BackOff next_check;
  };

  const Context& context_;
  ClusterPoller& poller_;
  const settings::Timers timers_;
  std::map<int, Silence> silent_;  ///< by node
};

}  // namespace pgmahout::act
