#include <doctest/doctest.h>

#include <array>
#include <ctime>
#include <string>

#include "controller/ports/scheduled_time.hpp"
#include "fake_clock.hpp"

using namespace pgmahout;
using std::chrono::hours;
using std::chrono::minutes;

TEST_CASE("a time of day or a date names a moment in the future") {
  FakeClock clock;
  const auto now = std::chrono::system_clock::to_time_t(clock.wall_time());
  const auto spelled = [&](const char* format, int later) {
    const std::time_t at = now + later;
    std::tm then{};
    REQUIRE(localtime_r(&at, &then) != nullptr);
    std::array<char, 32> text{};
    REQUIRE(std::strftime(text.data(), text.size(), format, &then) > 0);
    return std::string(text.data());
  };
  const auto in_ten = ports::moment_named(spelled("%H:%M", 600), clock);
  REQUIRE(in_ten);
  CHECK(*in_ten - clock.wall_time() <= minutes(10));
  CHECK(*in_ten - clock.wall_time() > minutes(9) - std::chrono::seconds(1));
  CHECK(ports::in_words(*in_ten) == spelled("%Y-%m-%d %H:%M", 600));
  const auto tomorrow = ports::moment_named(spelled("%H:%M", -600), clock);
  REQUIRE(tomorrow);
  CHECK(*tomorrow - clock.wall_time() > hours(22));
  CHECK(*tomorrow - clock.wall_time() < hours(25));
  CHECK(ports::moment_named(spelled("%Y-%m-%dT%H:%M", 7200), clock));
  CHECK_FALSE(ports::moment_named(spelled("%Y-%m-%dT%H:%M", -7200), clock));
}

TEST_CASE("an invalid moment is rejected") {
  FakeClock clock;
  for (const char* wrong : {"", "25:00", "12:60", "noon", "12:00x", "2026-13-01T00:00",
                            "2099-02-31T00:00", "2026-01-01"}) {
    const auto moment = ports::moment_named(wrong, clock);
    REQUIRE_FALSE_MESSAGE(moment, wrong);
    CHECK(moment.error().kind == model::ErrorKind::usage);
  }
}

TEST_CASE("a moment is waited for, and rejected when it is long past") {
  FakeClock clock;
  const std::stop_source stop;
  const auto moment = clock.wall_time() + hours(3);
  CHECK(ports::wait_for(moment, clock, stop.get_token()));
  CHECK(clock.wall_time() >= moment);
  CHECK(clock.wall_time() < moment + std::chrono::seconds(1));
  clock.sleep_for(std::chrono::seconds(50));
  CHECK(ports::wait_for(moment, clock, stop.get_token()));
  clock.sleep_for(std::chrono::seconds(20));
  const auto late = ports::wait_for(moment, clock, stop.get_token());
  REQUIRE_FALSE(late);
  CHECK(late.error().kind == model::ErrorKind::refused);
}

TEST_CASE("a stop request ends the wait for a moment") {
  FakeClock clock;
  std::stop_source stop;
  stop.request_stop();
  const auto waited = ports::wait_for(clock.wall_time() + hours(3), clock, stop.get_token());
  REQUIRE_FALSE(waited);
  CHECK(waited.error().kind == model::ErrorKind::interrupted);
  CHECK(clock.uptime() == ports::Duration{0});
}
