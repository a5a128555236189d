#pragma once

#include <atomic>
#include <functional>

#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

/// Notices a disk that has stopped answering. The server then still talks to its standbys, so
/// nothing else would replace it.
///
/// A primary is killed, which needs no disk. It cannot store a fence, and needs none: a killed
/// process acknowledges nothing when its disk wakes, and the next start passes the gate. Nothing is
/// killed while failover is paused or the standbys could not take over, as when all share the
/// storage.
class DiskWatch {
 public:
  /// Makes the local cluster manager leave the decisions to the other nodes. It must not write to
  /// the disk, and is called repeatedly.
  using StepAside = std::function<void(const Context&)>;

  DiskWatch(const Context& context, const settings::Timers& timers,
            const LastObservation& last_observation, StepAside step_aside);

  /// Until the context's deadline.
  void run();

  /// One write, which takes as long as the disk does.
  void probe();
  /// Judges the write that is under way. It never touches the disk.
  void poll();

 private:
  [[nodiscard]] bool is_time_to_give_up(ports::Duration waited);
  [[nodiscard]] bool others_can_go_on() const;
  [[nodiscard]] bool is_fit(const model::Node& node) const;
  void kill_primary(const std::string& reason);

  const Context& context_;
  const LastObservation& last_observation_;
  StepAside step_aside_;
  ports::Duration timeout_;
  std::atomic<bool> is_writing_ = false;
  std::atomic<ports::TimePoint> begun_;  ///< the write
  std::atomic<bool> is_paused_ = false;
  std::atomic<bool> has_killed_ = false;  ///< and the journal does not say so yet
  bool stands_aside_ = false;
  ports::TimePoint needed_at_;  ///< the last time that the others could not go on without this node
  model::WalPosition confirmed_;  ///< as recorded
};

}  // namespace pgmahout::act
