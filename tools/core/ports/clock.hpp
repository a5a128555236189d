#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

namespace pgmahout::ports {

using Duration = std::chrono::milliseconds;
using TimePoint = std::chrono::steady_clock::time_point;

/// Monotonic time, so that a step of the wall clock neither shortens nor extends a wait.
class Clock {
 public:
  virtual ~Clock() = default;
  [[nodiscard]] virtual TimePoint now() const = 0;
  [[nodiscard]] Duration since(TimePoint then) const {
    return std::chrono::duration_cast<Duration>(now() - then);
  }
  virtual void sleep_for(Duration duration) = 0;
  /// Like sleep_for(), but a stop request ends it. A clock that does not really wait may ignore it.
  virtual void sleep_unless_stopped(Duration duration, const std::stop_token& /*stop*/) {
    sleep_for(duration);
  }
  /// Time since boot, as in /proc/uptime. It is the same for all processes of a host.
  [[nodiscard]] virtual Duration uptime() const = 0;
  /// For display only, never for timeouts.
  [[nodiscard]] virtual std::chrono::system_clock::time_point wall_time() const = 0;
};

/// From now on every SystemClock of this process runs so many times slower, except for its wall
/// time. All timeouts, intervals and lifetimes thus keep their proportions. Call it before any
/// thread starts.
void slow_clocks_down(int factor);

/// How long that duration of a SystemClock lasts for the kernel, or for another program.
[[nodiscard]] Duration in_real_time(Duration duration);

/// The machine's own clock.
class SystemClock : public Clock {
 public:
  [[nodiscard]] TimePoint now() const override;
  void sleep_for(Duration duration) override;
  void sleep_unless_stopped(Duration duration, const std::stop_token& stop) override;
  [[nodiscard]] Duration uptime() const override;
  [[nodiscard]] std::chrono::system_clock::time_point wall_time() const override;
};

/// The time limit and stop request of a whole operation. It is passed down, and each call uses its
/// own limit or the remaining time, whichever is less. The clock must outlive it.
///
/// Work that grows with the data notes its progress. Every limit around it then begins anew, and so
/// ends that work only when it stands still.
class Deadline {
 public:
  /// Gets the progress in words, or nothing.
  using OnProgress = std::function<void(const std::string&)>;

  Deadline(Clock& clock, Duration duration, std::stop_token stop = {});

  [[nodiscard]] bool over() const;                    ///< time is up, or a stop was requested
  [[nodiscard]] bool stopped() const;                 ///< a stop was requested
  [[nodiscard]] Duration remaining() const;           ///< never negative; 0 when stopped
  [[nodiscard]] Deadline within(Duration cap) const;  ///< the same, but at most cap from now
  /// Like within(), but no progress moves that end.
  [[nodiscard]] Deadline strictly_within(Duration cap) const;
  /// With a time and a stop request of its own. Its progress still counts for this one.
  [[nodiscard]] Deadline apart(Duration duration, std::stop_token stop = {}) const;

  void note_progress(const std::string& words = "") const;
  /// The same, and notes progress whenever `has_moved` says so. That is asked while somebody waits,
  /// first after a second and then at most once a second.
  [[nodiscard]] Deadline watching(std::function<bool()> has_moved) const;
  /// The same, and passes its progress on. Several threads may call `on_progress` at once.
  [[nodiscard]] Deadline telling(OnProgress on_progress) const;

  /// Milliseconds for poll(2), short enough to notice a stop.
  [[nodiscard]] int poll_timeout() const;
  /// Sleeps that long, but not past the deadline or a stop request.
  void sleep(Duration longest) const;
  [[nodiscard]] Clock& clock() const { return *clock_; }
  [[nodiscard]] const std::stop_token& stop_token() const { return stop_; }

 private:
  struct Limit;

  [[nodiscard]] Deadline inside(std::optional<Duration> length) const;

  Clock* clock_;
  std::shared_ptr<Limit> limit_;
  std::stop_token stop_;
};

/// Polls done() until it returns true or the deadline is over, and returns its last result. done()
/// is called at least once.
template <typename Done>
[[nodiscard]] bool wait_until(Done&& done, const Deadline& deadline, Duration pause) {
  while (!done()) {
    if (deadline.over()) return false;
    deadline.sleep(pause);
  }
  return true;
}

/// Formats a time as "2026-03-01T12:00:00.123Z", which sorts chronologically.
[[nodiscard]] std::string timestamp(std::chrono::system_clock::time_point time);

/// The current wall-clock time in the same format.
[[nodiscard]] std::string timestamp(const Clock& clock);

}  // namespace pgmahout::ports
