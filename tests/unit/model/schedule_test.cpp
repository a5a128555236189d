#include "model/schedule.hpp"

#include <doctest/doctest.h>

#include "model/moment.hpp"

using namespace pgmahout;

namespace {

std::int64_t minutes(const char* moment) { return model::parse_moment(moment).value() / 60; }

std::int64_t last(const char* schedule, const char* now) {
  return model::last_moment(model::parse_schedule(schedule).value(), minutes(now)).value();
}

}  // namespace

TEST_CASE("a schedule is read as people write it, and written the same way") {
  for (const char* text : {"Sun 01:00", "Mon,Tue,Wed,Thu,Fri,Sat 01:00", "daily 23:30", "never"})
    CHECK(to_string(model::parse_schedule(text).value()) == text);
  CHECK(model::parse_schedule("mon..SAT 01:00") ==
        model::parse_schedule("Mon,Tue,Wed,Thu,Fri,Sat 01:00"));
  CHECK(to_string(model::parse_schedule("Fri..Mon 00:05").value()) == "Sun,Mon,Fri,Sat 00:05");
}

TEST_CASE("an invalid schedule is rejected") {
  for (const char* text : {"", "01:00", "Sun", "Sun 1:00", "Sun 24:00", "Sun 01:60", "Sun  01:00",
                           "Sunday 01:00", "Mon.. 01:00", "Mon, 01:00", "Sun 01:00 ", "Sun -1:00"})
    CHECK_MESSAGE(!model::parse_schedule(text).has_value(), text);
}

TEST_CASE("the last moment of a schedule is the nearest one in the past") {
  // 2026-12-20 was a Sunday.
  CHECK(last("Sun 01:00", "2026-12-20 01:00Z") == minutes("2026-12-20 01:00Z"));
  CHECK(last("Sun 01:00", "2026-12-20 00:59Z") == minutes("2026-12-13 01:00Z"));
  CHECK(last("Sun 01:00", "2026-12-26 23:59Z") == minutes("2026-12-20 01:00Z"));
  CHECK(last("Mon..Sat 01:00", "2026-12-20 12:00Z") == minutes("2026-12-19 01:00Z"));
  CHECK(last("daily 23:30", "2027-01-01 00:00Z") == minutes("2026-12-31 23:30Z"));
  CHECK(!model::last_moment(model::Schedule{}, minutes("2026-12-20 12:00Z")).has_value());
}

TEST_CASE("a point in time needs a time zone") {
  CHECK(model::parse_moment("1970-01-01 00:00:00Z") == 0);
  CHECK(model::parse_moment("2026-12-21T12:00:00.123+00") == 1797854400);
  CHECK(model::parse_moment("2026-12-21 13:00+01:00") == 1797854400);
  CHECK(model::parse_moment("2026-12-21 06:30-0530") == std::nullopt);
  CHECK(model::parse_moment("2026-12-21 06:30:00-05:30") == 1797854400);
  CHECK(model::parse_moment("2024-02-29 00:00Z") == 1709164800);
  for (const char* text :
       {"", "2026-12-21 12:00", "2026-12-21", "2025-02-29 00:00Z", "12:00Z", "2026-13-01 00:00Z",
        "2026-12-21 12:00 Z", "2026-12-21 12:00Zz", "2026-12-21 12:00'; drop", "tomorrow"})
    CHECK_MESSAGE(!model::parse_moment(text).has_value(), text);
}
