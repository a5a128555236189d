#include "ports/clock.hpp"

#include <fmt/chrono.h>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <ctime>
#include <mutex>
#include <thread>

namespace pgmahout::ports {

namespace {

constexpr Duration kProgressLookInterval{1000};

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

struct Deadline::Limit {
  std::shared_ptr<Limit> outer;
  bool is_apart = false;            ///< the outer limits do not end it
  std::optional<Duration> renewal;  ///< the time that progress grants
  std::atomic<TimePoint> end = TimePoint::max();
  OnProgress on_progress;
  std::function<bool()> has_moved;
  std::atomic<TimePoint> next_look = TimePoint::max();

  void note_progress(const Clock& clock, const std::string& words) {
    for (Limit* each = this; each != nullptr; each = each->outer.get()) {
      if (each->renewal) each->end = clock.now() + *each->renewal;
      if (each->on_progress) each->on_progress(words);
    }
  }

  // One thread looks at a time, and the look may itself wait.
  void look(const Clock& clock) {
    auto due = next_look.load();
    if (clock.now() < due || !next_look.compare_exchange_strong(due, TimePoint::max())) return;
    if (has_moved()) note_progress(clock, "");
    next_look = clock.now() + kProgressLookInterval;
  }
};

Deadline::Deadline(Clock& clock, Duration duration, std::stop_token stop)
    : clock_(&clock), limit_(std::make_shared<Limit>()), stop_(std::move(stop)) {
  limit_->renewal = duration;
  limit_->end = clock.now() + duration;
}

bool Deadline::over() const { return remaining() == Duration::zero(); }

bool Deadline::stopped() const { return stop_.stop_requested(); }

Duration Deadline::remaining() const {
  if (stopped()) return Duration::zero();
  const auto next = [](const Limit* each) { return each->is_apart ? nullptr : each->outer.get(); };
  for (Limit* each = limit_.get(); each != nullptr; each = next(each))
    if (each->has_moved) each->look(*clock_);
  auto end = TimePoint::max();
  for (const Limit* each = limit_.get(); each != nullptr; each = next(each))
    end = std::min(end, each->end.load());
  return std::max(std::chrono::duration_cast<Duration>(end - clock_->now()), Duration::zero());
}

Deadline Deadline::inside(std::optional<Duration> length) const {
  Deadline inner = *this;
  inner.limit_ = std::make_shared<Limit>();
  inner.limit_->outer = limit_;
  inner.limit_->renewal = length;
  if (length) inner.limit_->end = clock_->now() + *length;
  return inner;
}

Deadline Deadline::within(Duration cap) const { return inside(cap); }

Deadline Deadline::strictly_within(Duration cap) const {
  auto inner = inside(cap);
  inner.limit_->renewal.reset();
  return inner;
}

Deadline Deadline::apart(Duration duration, std::stop_token stop) const {
  auto inner = inside(duration);
  inner.limit_->is_apart = true;
  inner.stop_ = std::move(stop);
  return inner;
}

void Deadline::note_progress(const std::string& words) const {
  limit_->note_progress(*clock_, words);
}

Deadline Deadline::watching(std::function<bool()> has_moved) const {
  auto inner = inside(std::nullopt);
  inner.limit_->has_moved = std::move(has_moved);
  inner.limit_->next_look = clock_->now() + kProgressLookInterval;
  return inner;
}

Deadline Deadline::telling(OnProgress on_progress) const {
  auto inner = inside(std::nullopt);
  inner.limit_->on_progress = std::move(on_progress);
  return inner;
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
