#include "ports/clock.hpp"

#include <fmt/chrono.h>

#include <algorithm>
#include <condition_variable>
#include <ctime>
#include <mutex>
#include <thread>

namespace pgmahout::ports {

namespace {

struct ClockPace {
  int factor = 1;
  TimePoint real_start;
  TimePoint shown_start;  // so that a deadline from before the change stays valid
};

ClockPace& clock_pace() {
  static ClockPace pace;
  return pace;
}

}  // namespace

void slow_clocks_down(int factor) {
  if (factor < 1 || factor == clock_pace().factor) return;
  const TimePoint shown = SystemClock().now();
  clock_pace() = {factor, std::chrono::steady_clock::now(), shown};
}

Duration in_real_time(Duration duration) { return duration * clock_pace().factor; }

TimePoint SystemClock::now() const {
  const ClockPace& pace = clock_pace();
  return pace.shown_start + (std::chrono::steady_clock::now() - pace.real_start) / pace.factor;
}

void SystemClock::sleep_for(Duration duration) {
  std::this_thread::sleep_for(in_real_time(duration));
}

void SystemClock::sleep_unless_stopped(Duration duration, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any never_notified;
  (void)never_notified.wait_for(lock, stop, in_real_time(duration), [] { return false; });
}

Duration SystemClock::uptime() const {
  timespec time{};
  (void)clock_gettime(CLOCK_BOOTTIME, &time);  // fails only for clocks that do not exist
  return std::chrono::duration_cast<Duration>(std::chrono::seconds(time.tv_sec) +
                                              std::chrono::nanoseconds(time.tv_nsec)) /
         clock_pace().factor;
}

std::chrono::system_clock::time_point SystemClock::wall_time() const {
  return std::chrono::system_clock::now();
}

Deadline::Deadline(Clock& clock, Duration duration, std::stop_token stop)
    : Deadline(clock, clock.now() + duration, std::move(stop)) {}

Deadline::Deadline(Clock& clock, TimePoint end, std::stop_token stop)
    : clock_(&clock), end_(end), stop_(std::move(stop)) {}

bool Deadline::over() const { return remaining() == Duration::zero(); }

bool Deadline::stopped() const { return stop_.stop_requested(); }

Duration Deadline::remaining() const {
  if (stopped()) return Duration::zero();
  const auto left = std::chrono::duration_cast<Duration>(end_ - clock_->now());
  return std::max(left, Duration::zero());
}

Deadline Deadline::within(Duration cap) const {
  return {*clock_, std::min(end_, clock_->now() + cap), stop_};
}

void Deadline::sleep(Duration longest) const {
  clock_->sleep_unless_stopped(std::min(longest, remaining()), stop_);
}

int Deadline::poll_timeout() const {
  constexpr Duration kStopPoll{100};
  return static_cast<int>(std::min(in_real_time(remaining()), kStopPoll).count());
}

std::string timestamp(std::chrono::system_clock::time_point time) {
  const auto whole = std::chrono::floor<std::chrono::seconds>(time);
  const auto rest = std::chrono::duration_cast<std::chrono::milliseconds>(time - whole);
  return fmt::format("{:%FT%T}.{:03}Z", fmt::gmtime(std::chrono::system_clock::to_time_t(whole)),
                     rest.count());
}

std::string timestamp(const Clock& clock) { return timestamp(clock.wall_time()); }

}  // namespace pgmahout::ports
