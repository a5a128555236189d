#include "model/schedule.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "model/lower_case.hpp"
#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

constexpr int kDays = 7;
constexpr std::uint8_t kEveryDay = 0x7F;
constexpr int kMinutesOfHour = 60;
constexpr int kMinutesOfDay = 24 * kMinutesOfHour;
constexpr std::array<std::string_view, kDays> kDayNames{"Sun", "Mon", "Tue", "Wed",
                                                        "Thu", "Fri", "Sat"};

std::optional<int> parse_day(std::string_view text) {
  const auto found = std::ranges::find_if(
      kDayNames, [&](std::string_view name) { return lower_case(name) == lower_case(text); });
  if (found == kDayNames.end()) return std::nullopt;
  return static_cast<int>(found - kDayNames.begin());
}

// "Wed", or a range like "Fri..Mon", which may wrap around the week.
std::optional<std::uint8_t> parse_stretch(std::string_view text) {
  const auto dots = text.find("..");
  const auto from = parse_day(text.substr(0, dots));
  const auto to = dots == std::string_view::npos ? from : parse_day(text.substr(dots + 2));
  if (!from || !to) return std::nullopt;
  unsigned int days = 0;
  for (int day = *from;; day = (day + 1) % kDays) {
    days |= 1U << static_cast<unsigned int>(day);
    if (day == *to) return static_cast<std::uint8_t>(days);
  }
}

std::optional<std::uint8_t> parse_days(std::string_view text) {
  if (lower_case(text) == "daily") return kEveryDay;
  std::uint8_t days = 0;
  while (true) {
    const auto comma = text.find(',');
    const auto stretch = parse_stretch(text.substr(0, comma));
    if (!stretch) return std::nullopt;
    days |= *stretch;
    if (comma == std::string_view::npos) return days;
    text.remove_prefix(comma + 1);
  }
}

std::optional<int> parse_two_digits(std::string_view text, int below) {
  const auto number = parse_number<int>(text);
  if (text.size() != 2 || !number || *number < 0 || *number >= below) return std::nullopt;
  return number;
}

std::optional<int> parse_time(std::string_view text) {
  constexpr std::size_t kColon = 2;
  if (text.size() != 5 || text[kColon] != ':') return std::nullopt;
  const auto hour = parse_two_digits(text.substr(0, kColon), kMinutesOfDay / kMinutesOfHour);
  const auto minute = parse_two_digits(text.substr(kColon + 1), kMinutesOfHour);
  if (!hour || !minute) return std::nullopt;
  return *hour * kMinutesOfHour + *minute;
}

bool is_on(const Schedule& schedule, std::int64_t day) {
  constexpr std::int64_t kFirstDay = 4;  // 1970-01-01 was a Thursday
  const auto of_week = static_cast<unsigned int>((day + kFirstDay) % kDays);
  return ((schedule.days >> of_week) & 1U) != 0;
}

}  // namespace

std::optional<Schedule> parse_schedule(std::string_view text) {
  if (lower_case(text) == "never") return Schedule{};
  const auto blank = text.find(' ');
  if (blank == std::string_view::npos) return std::nullopt;
  const auto days = parse_days(text.substr(0, blank));
  const auto minute = parse_time(text.substr(blank + 1));
  if (!days || !minute) return std::nullopt;
  return Schedule{.days = *days, .minute = *minute};
}

std::string to_string(const Schedule& schedule) {
  if (schedule.days == 0) return "never";
  std::string days;
  for (unsigned int day = 0; day < kDays; ++day)
    if (((schedule.days >> day) & 1U) != 0)
      days += (days.empty() ? "" : ",") + std::string(kDayNames.at(day));
  return fmt::format("{} {:02}:{:02}", schedule.days == kEveryDay ? "daily" : days,
                     schedule.minute / kMinutesOfHour, schedule.minute % kMinutesOfHour);
}

std::optional<std::int64_t> last_moment(const Schedule& schedule, std::int64_t now) {
  const std::int64_t today = now / kMinutesOfDay;
  for (std::int64_t day = today; day >= today - kDays; --day) {
    const std::int64_t moment = day * kMinutesOfDay + schedule.minute;
    if (is_on(schedule, day) && moment <= now) return moment;
  }
  return std::nullopt;
}

}  // namespace pgmahout::model
