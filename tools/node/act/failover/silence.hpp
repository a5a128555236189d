#pragma once

#include <map>
#include <optional>

#include "model/node_state.hpp"
#include "ports/clock.hpp"

namespace pgmahout::act {

/// When the standbys last heard the old primary. An unknown time counts as just now.
class Silence {
 public:
  /// A receiver exits after wal_receiver_timeout. A longer silence means that its clock was set.
  explicit Silence(ports::Duration wal_receiver_timeout) : longest_(wal_receiver_timeout) {}

  /// Replaces all times with those of this observation, which was made at `at`.
  void add_observation(const model::Observation& seen, ports::TimePoint at);
  /// Adds the times that were unknown. Known times stay: the freeze may have ended a receiver
  /// since, and the guard's time is less exact than the receiver's was.
  void fill_in(const model::Observation& seen, ports::TimePoint at);

  /// Whether a time is unknown, because a receiver exited just before the guard's next check.
  [[nodiscard]] bool is_doubtful() const;
  /// The last moment at which any standby may have heard the primary.
  [[nodiscard]] ports::TimePoint since() const;
  /// The last moment at which a standby is known to have heard it. The gap in the journal counts
  /// from here. Unlike `since`, it may be too early.
  [[nodiscard]] std::optional<ports::TimePoint> last_heard() const;

 private:
  ports::Duration longest_;
  ports::TimePoint asked_;
  std::map<int, std::optional<ports::TimePoint>> heard_;  ///< by standby
  /// The latest time that the guards of the standbys with an unknown time have noted.
  std::optional<ports::TimePoint> noted_;
};

}  // namespace pgmahout::act
