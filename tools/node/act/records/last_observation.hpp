#pragma once

#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <utility>

#include "model/wal_position.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

/// The guard's latest observation of the running local server.
struct ServerObservation {
  int postmaster = 0;  ///< process id; the observation is void after a restart
  bool is_primary = false;
  int standbys_heard = 0;    ///< standbys that replied just now
  bool is_accepted = false;  ///< as primary: by a failover, or by standbys that confirm its commits
  std::int64_t behind = 0;   ///< as standby: bytes of WAL received and not yet replayed
  ports::TimePoint when;
  bool is_cut_off = false;  ///< as standby: it does not stream from the node that it follows
  /// As primary: the standbys had confirmed its WAL up to here. Timeline 0: unknown.
  model::WalPosition confirmed;
};

/// Shares that observation with the thread that sees the server exit. Clients are waiting then, and
/// each query would cost a process.
class LastObservation {
 public:
  void set(const ServerObservation& observed) {
    const std::lock_guard lock(mutex_);
    observed_ = observed;
    if (observed.is_accepted) accepted_.notify_all();
  }
  [[nodiscard]] ServerObservation get() const {
    const std::lock_guard lock(mutex_);
    return observed_;
  }
  /// The standby's rows are fresh until then, whatever becomes of its replay.
  void set_fresh(int postmaster, ports::TimePoint until) {
    const std::lock_guard lock(mutex_);
    fresh_ = {postmaster, until};
  }
  [[nodiscard]] bool is_fresh(int postmaster, ports::TimePoint now) const {
    const std::lock_guard lock(mutex_);
    return fresh_.first == postmaster && now < fresh_.second;
  }
  /// Returns as soon as the server is an accepted primary, and after `longest` at the latest.
  void await_acceptance(ports::Duration longest) const {
    std::unique_lock lock(mutex_);
    accepted_.wait_for(lock, longest, [&] { return observed_.is_accepted; });
  }

 private:
  mutable std::mutex mutex_;
  mutable std::condition_variable accepted_;
  ServerObservation observed_;
  std::pair<int, ports::TimePoint> fresh_;
};

}  // namespace pgmahout::act
