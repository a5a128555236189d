#include <doctest/doctest.h>

#include <algorithm>
#include <random>
#include <vector>

#include "node/decide/entrance_decision.hpp"

using namespace pgmahout::decide;

namespace {

Door door_of(const std::string& node, Fitness fitness = Fitness::whole) {
  return {.node = node, .fitness = fitness};
}

Door holding(Door door, std::int64_t term = 1) {
  door.hold = Hold::holds;
  door.term = term;
  return door;
}

Door hearing(Door door) {
  door.hears_holder = true;
  return door;
}

Door as_primary(Door door) {
  door.is_primary = true;
  return door;
}

EntranceStep step_at(const Door& self, const std::vector<Door>& heard, std::size_t nodes = 3) {
  return decide_entrance({self, heard, nodes}).step;
}

// Guards that act in any order, each on words of the others that may be old.
struct GuardsAtDoors {
  std::vector<Door> doors;
  std::vector<std::vector<Door>> known;  // by guard
  int moves = 0;

  void listen(std::size_t self) {
    known[self] = doors;
    known[self].erase(known[self].begin() + static_cast<std::ptrdiff_t>(self));
  }

  void act(std::size_t self) {
    Door& own = doors[self];
    const auto& heard = known[self];
    own.hears_holder = std::ranges::count(heard, Hold::holds, &Door::hold) > 0;
    const auto step = step_at(own, heard, doors.size());
    if (step == EntranceStep::stay) return;
    ++moves;
    own.hold = step == EntranceStep::give_up ? Hold::none : Hold::holds;
    own.term =
        step == EntranceStep::give_up ? 0 : std::ranges::max(heard, {}, &Door::term).term + 1;
  }

  void calm_rounds() {
    for (std::size_t turn = 0; turn < 6 * doors.size(); ++turn) {
      listen(turn % doors.size());
      act(turn % doors.size());
    }
  }
};

}  // namespace

TEST_CASE("one node takes a vacant address: the fittest, then the primary, then the first") {
  CHECK(step_at(door_of("a"), {door_of("b")}) == EntranceStep::take);
  CHECK(step_at(door_of("b"), {door_of("a")}) == EntranceStep::stay);
  CHECK(step_at(as_primary(door_of("b")), {door_of("a")}) == EntranceStep::take);
  CHECK(step_at(door_of("b"), {as_primary(door_of("a", Fitness::closed))}) == EntranceStep::take);
}

TEST_CASE("the address is not vacant while another node hears its holder, or takes it") {
  CHECK(step_at(door_of("a"), {hearing(door_of("b"))}) == EntranceStep::stay);
  CHECK(step_at(door_of("a"), {{.node = "b", .hold = Hold::taking}}) == EntranceStep::stay);
}

TEST_CASE("a node that is cut off takes no address; of two halves the primary's does") {
  CHECK(step_at(as_primary(door_of("a")), {}) == EntranceStep::stay);
  CHECK(step_at(door_of("a"), {}, 2) == EntranceStep::stay);
  CHECK(step_at(as_primary(door_of("a")), {}, 2) == EntranceStep::take);
}

TEST_CASE("a holder that is cut off keeps the address only while it leads to the primary") {
  CHECK(step_at(holding(door_of("a")), {}) == EntranceStep::stay);
  CHECK(step_at(holding(door_of("a", Fitness::closed)), {}) == EntranceStep::give_up);
  CHECK(step_at(holding(door_of("a", Fitness::closed)), {door_of("b")}) == EntranceStep::stay);
}

TEST_CASE("the address stays with a healthy standby, unless it is to follow the primary") {
  const std::vector heard{holding(door_of("c"))};
  CHECK(step_at(as_primary(door_of("a")), heard) == EntranceStep::stay);
  CHECK(step_at(as_primary(door_of("a", Fitness::preferred)), heard) == EntranceStep::relieve);
}

TEST_CASE("a holder is relieved at once if it leaves, and after a grace for a fault") {
  const auto grace_for = [](Fitness fitness) {
    const std::vector heard{holding(door_of("b", fitness))};
    const Door self = door_of("a");
    const auto decision = decide_entrance({self, heard, 3});
    CHECK(decision.step == EntranceStep::relieve);
    return decision.after_ms;
  };
  CHECK(grace_for(Fitness::leaving) == 0);
  CHECK(grace_for(Fitness::closed) == 3000);
  CHECK(grace_for(Fitness::partly) == 10000);
}

TEST_CASE("a better node that does not hear the holder leaves the relief to one that does") {
  const auto holder = holding(door_of("c", Fitness::closed));
  CHECK(step_at(door_of("b"), {door_of("a"), holder}) == EntranceStep::relieve);
  CHECK(step_at(door_of("b"), {hearing(door_of("a")), holder}) == EntranceStep::stay);
}

TEST_CASE("from any state the guards end with one of the fittest as holder, and then rest") {
  for (unsigned seed = 0; seed < 300; ++seed) {
    CAPTURE(seed);
    std::mt19937 random(seed);
    const std::size_t count = 2 + random() % 4;
    GuardsAtDoors guards{.known = std::vector<std::vector<Door>>(count)};
    for (std::size_t node = 0; node < count; ++node) {
      const auto door = door_of(std::to_string(node), static_cast<Fitness>(random() % 4));
      guards.doors.push_back(random() % 2 == 0 ? door
                                               : holding(door, static_cast<int>(random() % 3)));
    }
    for (std::size_t node = 0; node < count; ++node) guards.listen(node);
    for (int turn = 0; turn < 20; ++turn) {
      guards.listen(random() % count);
      guards.act(random() % count);
    }
    guards.calm_rounds();
    REQUIRE(std::ranges::count(guards.doors, Hold::holds, &Door::hold) == 1);
    CHECK(std::ranges::find(guards.doors, Hold::holds, &Door::hold)->fitness ==
          std::ranges::max(guards.doors, {}, &Door::fitness).fitness);
    guards.moves = 0;
    guards.calm_rounds();
    CHECK(guards.moves == 0);
  }
}
