#include "ports/process.hpp"

#include <doctest/doctest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <csignal>
#include <thread>

using namespace pgmahout;

namespace {

// A pipe that is read until every writer has closed it.
struct Pipe {
  std::array<int, 2> ends{};
  Pipe() { REQUIRE(pipe(ends.data()) == 0); }
  ~Pipe() { close(ends[0]); }
  void say(char word) const { CHECK(write(ends[1], &word, 1) == 1); }
  std::string heard() {
    close(ends[1]);
    std::string words;
    for (char word = 0; ::read(ends[0], &word, 1) == 1;) words += word;
    return words;
  }
};

}  // namespace

TEST_CASE("the caller continues when the work detaches, and the work still finishes") {
  Pipe pipe;
  Pipe gate;
  const int status = ports::run_detachable([&](const std::function<void()>& let_go) -> int {
    pipe.say('a');
    let_go();
    char word = 0;
    if (read(gate.ends[0], &word, 1) == 1) pipe.say(word);
    std::_Exit(3);
  });
  CHECK(status == 0);
  gate.say('b');
  CHECK(pipe.heard() == "ab");
}

TEST_CASE("work that does not detach is waited for, with its exit status") {
  CHECK(ports::run_detachable([](const std::function<void()>&) -> int { std::_Exit(5); }) == 5);
  CHECK(ports::run_detachable([](const std::function<void()>&) -> int {
          (void)std::raise(SIGKILL);
          return 0;
        }) == 137);
}

TEST_CASE("work that has not detached is asked to stop when its caller is gone") {
  Pipe pipe;
  const pid_t caller = fork();
  REQUIRE(caller >= 0);
  if (caller == 0)
    std::_Exit(ports::run_detachable([&](const std::function<void()>&) -> int {
      static int told = pipe.ends[1];
      (void)std::signal(SIGTERM, [](int) {
        (void)!write(told, "t", 1);
        std::_Exit(0);
      });
      pipe.say('r');
      std::this_thread::sleep_for(std::chrono::minutes(1));
      return 0;
    }));
  char ready = 0;
  REQUIRE(read(pipe.ends[0], &ready, 1) == 1);
  CHECK(kill(caller, SIGKILL) == 0);
  CHECK(waitpid(caller, nullptr, 0) == caller);
  CHECK(pipe.heard() == "t");
}
