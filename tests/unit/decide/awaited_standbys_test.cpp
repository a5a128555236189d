#include "node/decide/awaited_standbys.hpp"

#include <doctest/doctest.h>

using pgmahout::decide::awaited_standbys;

TEST_CASE("subscribers wait for the standbys that stream, and never for fewer than a commit") {
  using Slots = std::vector<std::string>;
  CHECK(awaited_standbys({{"a", true}, {"b", true}}, 1) == Slots{"a", "b"});
  CHECK(awaited_standbys({{"b", true}}, 1) == Slots{"b"});
  CHECK(awaited_standbys({{"a", false}, {"b", true}}, 1) == Slots{"b"});
  CHECK_FALSE(awaited_standbys({}, 1));
  CHECK_FALSE(awaited_standbys({{"a", false}}, 1));
  CHECK_FALSE(awaited_standbys({{"a", true}}, 2));
  CHECK(awaited_standbys({{"a", false}}, 0) == Slots{"a"});
  CHECK(awaited_standbys({}, 0) == Slots{});
}
