#pragma once

#include "node/act/back_off.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act {

/// Bounds one repair: the pause doubles after each try, and the tries end at a limit. Both begin
/// anew once all has been well for `calm`.
class Rung {
 public:
  Rung(ports::Duration first_pause, ports::Duration calm)
      : pause_(first_pause, std::chrono::hours{1}), calm_(calm) {}

  [[nodiscard]] bool is_spent() const { return tries_ >= kMostTries; }
  [[nodiscard]] bool is_due(ports::TimePoint now) const {
    return !is_spent() && pause_.is_due(now);
  }

  void note_try(ports::TimePoint now) {
    ++tries_;
    pause_.failed(now);
  }

  /// Call at every poll.
  void note_outcome(bool is_well, ports::TimePoint now) {
    if (well_.poll(is_well, now) < calm_) return;
    tries_ = 0;
    pause_.reset();
  }

 private:
  static constexpr int kMostTries = 4;

  BackOff pause_;
  ports::Duration calm_;
  Stopwatch well_;
  int tries_ = 0;
};

}  // namespace pgmahout::act
