#include "model/moment.hpp"

#include <fmt/chrono.h>

#include <algorithm>
#include <charconv>

namespace pgmahout::model {

namespace {

constexpr std::int64_t kSecondsOfMinute = 60;
constexpr std::int64_t kSecondsOfHour = 60 * kSecondsOfMinute;
constexpr std::int64_t kSecondsOfDay = 24 * kSecondsOfHour;

/// Consumes a text from the front. After the first mismatch is_whole() stays false.
class Parts {
 public:
  explicit Parts(std::string_view text) : rest_(text) {}

  std::int64_t number(std::size_t digits, std::int64_t least, std::int64_t most) {
    std::int64_t value = 0;
    const std::string_view part = rest_.substr(0, digits);
    const auto [next, failure] = std::from_chars(part.data(), part.data() + part.size(), value);
    fits_ = fits_ && part.size() == digits && failure == std::errc{} &&
            next == part.data() + part.size() && value >= least && value <= most;
    rest_.remove_prefix(part.size());
    return value;
  }
  bool take(std::string_view one_of) {
    if (rest_.empty() || !one_of.contains(rest_.front())) return false;
    rest_.remove_prefix(1);
    return true;
  }
  void expect(std::string_view one_of) { fits_ = take(one_of) && fits_; }
  void skip_digits() {
    while (take("0123456789")) continue;
  }
  [[nodiscard]] bool is_whole() const { return fits_ && rest_.empty(); }

 private:
  std::string_view rest_;
  bool fits_ = true;
};

bool is_leap(std::int64_t year) { return (year % 4 == 0 && year % 100 != 0) || year % 400 == 0; }

std::int64_t days_of(std::int64_t year, std::int64_t month) {
  if (month == 2) return is_leap(year) ? 29 : 28;
  return month == 4 || month == 6 || month == 9 || month == 11 ? 30 : 31;
}

std::int64_t days_before(std::int64_t year, std::int64_t month) {
  std::int64_t days = 0;
  for (std::int64_t each = 1970; each < year; ++each) days += is_leap(each) ? 366 : 365;
  for (std::int64_t each = 1; each < month; ++each) days += days_of(year, each);
  return days;
}

std::int64_t seconds_east(Parts& parts) {
  if (parts.take("Zz")) return 0;
  const bool west = parts.take("-");
  if (!west) parts.expect("+");
  constexpr std::int64_t kMostHours = 15;
  std::int64_t seconds = parts.number(2, 0, kMostHours) * kSecondsOfHour;
  if (parts.take(":")) seconds += parts.number(2, 0, 59) * kSecondsOfMinute;
  return west ? -seconds : seconds;
}

}  // namespace

std::optional<std::int64_t> parse_moment(std::string_view text) {
  Parts parts(text);
  const auto year = parts.number(4, 1970, 9999);
  parts.expect("-");
  const auto month = parts.number(2, 1, 12);
  parts.expect("-");
  const auto day = parts.number(2, 1, days_of(year, month));
  parts.expect(" T");
  std::int64_t seconds = parts.number(2, 0, 23) * kSecondsOfHour;
  parts.expect(":");
  seconds += parts.number(2, 0, 59) * kSecondsOfMinute;
  if (parts.take(":")) seconds += parts.number(2, 0, 59);
  if (parts.take(".")) parts.skip_digits();
  seconds -= seconds_east(parts);
  if (!parts.is_whole()) return std::nullopt;
  return (days_before(year, month) + day - 1) * kSecondsOfDay + seconds;
}

std::string fraction_in(std::string_view moment) {
  const auto dot = std::min(moment.find('.'), moment.size());
  const auto fraction = moment.substr(dot, moment.find_first_not_of(".0123456789", dot) - dot);
  return fraction.size() > 1 ? std::string(fraction) : "";
}

std::string moment_in_words(std::int64_t seconds) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S}Z", fmt::gmtime(static_cast<std::time_t>(seconds)));
}

}  // namespace pgmahout::model
