#pragma once

#include <optional>
#include <utility>

#include "ports/clock.hpp"

namespace pgmahout::act {

/// Measures how long a condition has held without interruption.
class Stopwatch {
 public:
  /// Call at every poll. Returns how long the condition has held; zero if it does not hold.
  ports::Duration poll(bool is_so, ports::TimePoint now) {
    if (!is_so) since_.reset();
    if (is_so && !since_) since_ = now;
    return since_ ? std::chrono::duration_cast<ports::Duration>(now - *since_)
                  : ports::Duration::zero();
  }
  void restart() { since_.reset(); }

 private:
  std::optional<ports::TimePoint> since_;
};

/// Measures how long a mark of progress has stayed the same.
template <typename Mark>
class Standstill {
 public:
  /// Call at every poll.
  ports::Duration poll(const Mark& mark, ports::TimePoint now) {
    if (std::exchange(mark_, mark) != mark) same_.restart();
    return same_.poll(true, now);
  }

  void restart() { same_.restart(); }

 private:
  Mark mark_{};
  Stopwatch same_;
};

}  // namespace pgmahout::act
