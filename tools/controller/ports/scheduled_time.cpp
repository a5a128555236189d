#include "controller/ports/scheduled_time.hpp"

#include <array>
#include <ctime>

namespace pgmahout::ports {

namespace {

using std::chrono::system_clock;

constexpr Duration kTooLate{60000};

std::unexpected<model::Error> no_moment(const std::string& moment, const std::string& why) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                      .what = "\"" + moment + "\" " + why,
                                      .hint = "use HH:MM or YYYY-MM-DDTHH:MM, local time"});
}

bool reads(const std::string& text, const char* format, std::tm& into) {
  const char* rest = strptime(text.c_str(), format, &into);
  return rest != nullptr && *rest == '\0';
}

// mktime() determines daylight saving time itself. It also normalises a day that the month does not
// have, which is_a_day() detects.
system_clock::time_point as_time(std::tm parts) {
  parts.tm_isdst = -1;
  return system_clock::from_time_t(std::mktime(&parts));
}

bool is_a_day(const std::tm& parts) {
  std::tm normalized = parts;
  normalized.tm_isdst = -1;
  return std::mktime(&normalized) != -1 && normalized.tm_mday == parts.tm_mday;
}

}  // namespace

model::Result<WallTime> moment_named(const std::string& moment, const Clock& clock) {
  const auto now = clock.wall_time();
  const std::time_t seconds = system_clock::to_time_t(now);
  std::tm parts{};
  const bool known = localtime_r(&seconds, &parts) != nullptr;
  parts.tm_sec = 0;
  const bool daily = moment.size() <= 5;
  if (!known || !reads(moment, daily ? "%H:%M" : "%Y-%m-%dT%H:%M", parts) || !is_a_day(parts))
    return no_moment(moment, "is not a valid time");
  auto at = as_time(parts);
  if (at < now && daily) {
    ++parts.tm_mday;
    at = as_time(parts);
  }
  if (at < now) return no_moment(moment, "is in the past");
  return at;
}

std::string in_words(WallTime moment) {
  const std::time_t seconds = system_clock::to_time_t(moment);
  std::tm parts{};
  std::array<char, 32> text{};
  if (localtime_r(&seconds, &parts) == nullptr) return {};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M", &parts)};
}

// Not a Deadline: monotonic time stands still while a laptop sleeps.
model::Result<void> wait_for(WallTime moment, Clock& clock, const std::stop_token& stop) {
  constexpr Duration kPause{200};
  while (!stop.stop_requested() && clock.wall_time() < moment) clock.sleep_for(kPause);
  if (stop.stop_requested())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::interrupted,
                     .what = "interrupted before the start; nothing was changed"});
  if (clock.wall_time() - moment <= kTooLate) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = in_words(moment) + " has passed; nothing was changed",
                   .hint = "the confirmation came too late, or this machine was suspended"});
}

}  // namespace pgmahout::ports
