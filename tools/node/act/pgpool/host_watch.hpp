#pragma once

#include <map>
#include <set>
#include <string>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/decide/neighbour.hpp"
#include "node/ports/echo.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// Pings the other hosts and reports a host to the local watchdog once it has been silent for
/// wd_heartbeat_deadtime, accurate to a tenth of a second. Pgpool-II's own life check, which counts
/// whole seconds from an arbitrary moment, keeps running as a fallback. Connections to the lost
/// host are killed, since no answer will come, unless a copy may be among them.
///
/// The nodes report one after the other, the next leader first. A watchdog that loses its leader
/// waits a second, then stands for election and waits for all votes. A watchdog still in that first
/// second does not vote (watchdog.c, WD_INITIALIZING), which costs the candidate four seconds.
/// After those, a candidate of lower priority is rejected and the election starts over.
class HostWatch {
 public:
  HostWatch(const Context& context, const settings::Timers& timers, ports::Echo& echo);

  /// Pings every other host and reads the replies since the last call. Blocks only for a final
  /// check of half a second before it declares a host lost.
  void poll();

  /// The nodes that were declared lost and have been silent for that long.
  [[nodiscard]] std::set<int> silent_for(ports::Duration time) const;

 private:
  void ping(const model::Node& node);
  void judge(const model::Node& node);
  void confirm_lost(const model::Node& node);
  void report_to_watchdog(const model::Node& node, bool alive, const std::string& message);
  void disconnect(const model::Node& node);
  [[nodiscard]] bool may_copy_with(const model::Node& node) const;
  [[nodiscard]] ports::Duration silence_of(int node) const;
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  ports::Duration patience_;
  ports::Echo& echo_;
  std::map<int, ports::TimePoint> heard_;  ///< time of the last reply, by node id
  std::set<int> reported_lost_;
  std::map<int, BackOff> next_disconnect_;  ///< when to kill the connections to a lost node again
  bool can_ping_ = true;
};

/// Detaches nodes with unreachable hosts from Pgpool-II without waiting for its health checks.
/// Votes of checks that fail while the watchdog has no leader are discarded, and as long as
/// Pgpool-II shows an unreachable node as up, every new session waits for it
/// (pool_connection_pool.c). The failover still decides whether a standby is promoted.
class LostHostDetacher {
 public:
  explicit LostHostDetacher(const Context& context) : context_(context) {}

  /// Acts only on the watchdog leader.
  void poll(const std::set<int>& silent);

 private:
  void detach(int node);

  const Context& context_;
  std::set<int> detached_;
  ports::TimePoint next_poll_;
};

}  // namespace pgmahout::act
