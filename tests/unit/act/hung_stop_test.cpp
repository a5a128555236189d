#include <doctest/doctest.h>

#include <algorithm>

#include "fake_node.hpp"
#include "node/act/patroni/hung_patroni.hpp"

using namespace pgmahout;

namespace {

constexpr const char* kStopping = "MainPID=118\nSubState=stop-sigterm\n";

struct WatchedPatroni : FakeNode {
  act::Context own = context();
  act::patroni::HungStopWatch watch{own};

  /// How often the guard has killed something after so many more seconds.
  std::ptrdiff_t kills_after(int seconds) {
    const auto period = own.deadline.within(std::chrono::seconds{seconds});
    for (; !period.over(); period.sleep(act::patroni::kHungPatroniInterval)) watch.poll();
    return std::ranges::count_if(shell.lines,
                                 [](const std::string& line) { return line.contains("kill"); });
  }
};

}  // namespace

TEST_CASE_FIXTURE(WatchedPatroni,
                  "a Patroni that does not stop is killed before a rejoin gives up") {
  shell.output = kStopping;
  SUBCASE("beside a server that it never asked to stop") { server.pid_file = "42\nstandby \n"; }
  SUBCASE("after its server was killed in a shutdown") {
    server.runs = false;
    server.pid_file = "42\nstopping\n";
  }
  CHECK(kills_after(25) == 0);
  CHECK(kills_after(10) == 1);
  CHECK(shell.ran.back() == "sh 118");
}

TEST_CASE_FIXTURE(WatchedPatroni, "a server's long shutdown does not count against Patroni") {
  shell.output = kStopping;
  server.pid_file = "42\nstopping\n";
  CHECK(kills_after(600) == 0);
  server.runs = false;
  CHECK(kills_after(25) == 0);
  CHECK(kills_after(10) == 1);
}

TEST_CASE_FIXTURE(WatchedPatroni, "only a Patroni whose end systemd waits for is killed") {
  server.runs = false;
  for (const char* shown : {"MainPID=118\nSubState=running\n", "MainPID=118\nSubState=start-post\n",
                            "MainPID=0\nSubState=stop-sigterm\n", "SubState=stop-sigterm\n", ""}) {
    CAPTURE(shown);
    shell.output = shown;
    CHECK(kills_after(600) == 0);
  }
}
