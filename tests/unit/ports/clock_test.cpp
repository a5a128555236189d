#include "ports/clock.hpp"

#include <doctest/doctest.h>

#include <thread>

#include "ports/fake_clock.hpp"

using namespace pgmahout::ports;

TEST_CASE("a deadline counts down to zero and not below") {
  FakeClock clock;
  const Deadline deadline(clock, Duration{1000});
  clock.sleep_for(Duration{400});
  CHECK(deadline.remaining() == Duration{600});
  CHECK_FALSE(deadline.over());
  clock.sleep_for(Duration{5000});
  CHECK(deadline.remaining() == Duration{0});
  CHECK(deadline.over());
}

TEST_CASE("a part of a deadline takes its cap or what is left") {
  FakeClock clock;
  const Deadline deadline(clock, Duration{1000});
  CHECK(deadline.within(Duration{300}).remaining() == Duration{300});
  CHECK(deadline.within(Duration{9000}).remaining() == Duration{1000});
}

TEST_CASE("a stop request ends every part of a deadline") {
  FakeClock clock;
  std::stop_source stop;
  const Deadline deadline(clock, Duration{1000}, stop.get_token());
  const auto part = deadline.within(Duration{300});
  CHECK(part.poll_timeout() <= 100);
  stop.request_stop();
  CHECK(part.over());
  CHECK(part.stopped());
  CHECK(part.poll_timeout() == 0);
}

TEST_CASE("a stop request interrupts the real clock's sleep") {
  SystemClock clock;
  std::stop_source stop;
  const Deadline deadline(clock, std::chrono::hours(1), stop.get_token());
  const auto begun = clock.now();
  deadline.within(Duration{20}).sleep(std::chrono::hours(1));
  CHECK(clock.now() - begun >= Duration{10});
  const std::jthread other([&] { stop.request_stop(); });
  deadline.sleep(std::chrono::hours(1));
  CHECK(deadline.stopped());
}

TEST_CASE("waiting asks at least once and never sleeps beyond the deadline") {
  FakeClock clock;
  const Deadline deadline(clock, Duration{1000});
  int asked = 0;
  CHECK_FALSE(wait_until([&] { return ++asked > 100; }, deadline, Duration{300}));
  CHECK(asked == 5);
  CHECK(clock.now() == TimePoint{} + Duration{1000});
  CHECK(wait_until([] { return true; }, deadline, Duration{300}));
}

TEST_CASE("a slowed clock stretches sleeps and deadlines alike, and never goes back") {
  SystemClock clock;
  const auto before = clock.now();
  const auto real_before = std::chrono::steady_clock::now();
  slow_clocks_down(10);
  const Deadline deadline(clock, Duration{10});
  while (!deadline.over()) deadline.sleep(Duration{1});
  const auto real = std::chrono::steady_clock::now() - real_before;
  const auto shown = clock.now();
  CHECK(in_real_time(Duration{10}) == Duration{100});
  slow_clocks_down(1);
  CHECK(real >= Duration{90});
  CHECK(shown - before >= Duration{9});
  CHECK(clock.now() >= shown);
}

TEST_CASE("progress renews every limit around it, and none beside it") {
  FakeClock clock;
  const Deadline whole(clock, Duration{1000});
  const auto work = whole.within(Duration{300});
  const auto beside = whole.within(Duration{300});
  for (int step = 0; step < 10; ++step) {
    clock.sleep_for(Duration{200});
    work.note_progress();
  }
  CHECK(work.remaining() == Duration{300});
  CHECK(whole.remaining() == Duration{1000});
  CHECK(beside.over());
}

TEST_CASE("a limit that a person has set ends work that moves") {
  FakeClock clock;
  const auto work =
      Deadline(clock, Duration{1000}).strictly_within(Duration{500}).within(Duration{300});
  for (int step = 0; step < 3; ++step) {
    clock.sleep_for(Duration{200});
    work.note_progress();
  }
  CHECK(work.over());
}

TEST_CASE("a watched deadline lasts while the work moves, and ends when it stands still") {
  FakeClock clock;
  const auto still_from = clock.now() + Duration{60000};
  int looks = 0;
  const auto work = Deadline(clock, Duration{5000}).watching([&] {
    ++looks;
    return clock.now() <= still_from;
  });
  CHECK_FALSE(wait_until([] { return false; }, work, Duration{100}));
  CHECK(clock.since(still_from) == Duration{5000});
  CHECK(looks == 65);
}

TEST_CASE("work apart outlasts its caller's time and stop, and still tells of its progress") {
  FakeClock clock;
  std::stop_source stop;
  std::string heard;
  const auto caller =
      Deadline(clock, Duration{100}, stop.get_token()).telling([&](const std::string& words) {
        heard = words;
      });
  const auto work = caller.apart(Duration{1000});
  clock.sleep_for(Duration{500});
  stop.request_stop();
  CHECK(work.remaining() == Duration{500});
  work.note_progress("half");
  CHECK(heard == "half");
}
