#include "node/decide/went_back.hpp"

#include <doctest/doctest.h>

#include "decide/observed.hpp"

using namespace pgmahout;

namespace {

// Of a primary on timeline 1 whose WAL ends at 1000.
bool has_gone_back(const model::NodeState& other) {
  return !decide::went_back({}, observed::history(1), {1000}, {{other}}).empty();
}

}  // namespace

TEST_CASE("a primary went back if a standby has one more commit of its timeline") {
  CHECK_FALSE(has_gone_back(observed::standby(1, 900)));
  CHECK_FALSE(has_gone_back(observed::standby(1, 1000)));
  CHECK_FALSE(has_gone_back(observed::standby(1, 1033)));
  CHECK(has_gone_back(observed::standby(1, 1034)));
  CHECK_FALSE(has_gone_back(observed::silent(1)));
}

TEST_CASE("a successor shows it by where it left that timeline, not by its own WAL") {
  CHECK_FALSE(has_gone_back(observed::standby(1, 9000, observed::history(2, {{1, 1000}}))));
  CHECK(has_gone_back(observed::standby(1, 9000, observed::history(2, {{1, 2000}}))));
}

TEST_CASE("the WAL of another database cluster shows nothing") {
  auto stranger = observed::standby(1, 9000);
  stranger.server->system_identifier = {7};
  CHECK_FALSE(has_gone_back(stranger));
}

TEST_CASE("a stopped standby shows it too, unless it is fenced") {
  auto other = observed::silent(1);
  other.stopped = model::StoppedServer{.system_identifier = model::SystemIdentifier{},
                                       .standby_signal = true,
                                       .timeline = {1},
                                       .end = {2000},
                                       .follows = "n0"};
  CHECK(has_gone_back(other));
  other.stopped->fenced = true;
  CHECK_FALSE(has_gone_back(other));
}
