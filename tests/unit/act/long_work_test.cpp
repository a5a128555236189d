#include "node/act/long_work.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;

TEST_CASE("long work tells its bytes, rate and time left, until it ends or its process does") {
  constexpr std::uint64_t kMebibyte = 1U << 20U;
  FakeNode node;
  const auto context = node.context();
  const auto sleep = [&](int seconds) {
    context.deadline.clock().sleep_for(std::chrono::seconds(seconds));
  };
  std::optional<act::WorkReport> report(std::in_place, context, act::Work::copy, "copying n1");
  report->tell(0, 1000 * kMebibyte);
  CHECK(act::noted_work(context).empty());
  sleep(4);
  report->tell(40 * kMebibyte, 1000 * kMebibyte);
  REQUIRE(act::noted_work(context).size() == 1);
  CHECK(act::noted_work(context).front().what ==
        "copying n1: 40 MiB of 1000 MiB, 10 MiB/s, 1:36 left");
  SUBCASE("it ends") { report.reset(); }
  SUBCASE("it is killed") { sleep(61); }
  CHECK(act::noted_work(context).empty());
}

TEST_CASE("the same bytes told again are no progress") {
  FakeNode node;
  const auto context = act::within(node.context(), std::chrono::seconds(10));
  act::WorkReport report(context, act::Work::copy, "copying n1");
  for (int second = 0; second < 11; ++second) {
    report.tell(5, 100);
    context.deadline.clock().sleep_for(std::chrono::seconds(1));
  }
  CHECK(context.deadline.over());
}
