#pragma once

#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/decide/replay_lag.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Measures how old the rows of the local standby are, whatever holds them up. The read port offers
/// it only while they are fresh, and it sorts as the primary does. If that lasts, its readers'
/// sessions are ended, so that their pools connect to another server.
class FreshnessWatch {
 public:
  FreshnessWatch(const Context& context, LastObservation& last_observation);

  /// Until the context's deadline.
  void run();
  void poll();

 private:
  [[nodiscard]] std::optional<model::Lsn> ask_sender(const std::string& address);
  [[nodiscard]] model::Result<void> measure();
  void end_readers(ports::Duration stale_for);
  [[nodiscard]] ports::Duration uptime() const { return context_.deadline.clock().uptime(); }

  const Context& context_;
  LastObservation& last_observation_;
  ports::SessionPool sessions_;
  const Context asking_;
  decide::ReplayLag lag_;
  int postmaster_ = 0;
  ports::Duration primary_answered_{0};  ///< by uptime
  std::optional<ports::Duration> stale_since_;
};

}  // namespace pgmahout::act
