#include "node/act/logical/slot_record.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/troubles.hpp"

using namespace pgmahout;

namespace {

struct NodeWithSlots : FakeNode {
  explicit NodeWithSlots(int major) {
    cluster.postgresql.logical_slots = true;
    cluster.postgresql.version = {major, 0, 0};
  }
};

using SlotNames = std::vector<std::string>;

}  // namespace

TEST_CASE("a former primary drops only the slots that block a copy") {
  NodeWithSlots node(17);
  const act::LogicalSlots own{.slots = {{.name = "both", .failover = true},
                                        {.name = "copy", .failover = true, .synced = true},
                                        {.name = "left", .failover = true}}};
  CHECK(act::obsolete_slots(node.context(), {2, {{.name = "both"}, {.name = "copy"}}}, own) ==
        SlotNames{"both"});
  const act::LogicalSlots plain{.slots = {{.name = "plain"}, {.name = "own"}},
                                .lost = {{.name = "lost"}}};
  CHECK(act::obsolete_slots(node.context(),
                            {2,
                             {{.name = "plain", .failover = true},
                              {.name = "own"},
                              {.name = "lost", .failover = true}}},
                            plain) == SlotNames{"plain", "lost"});
}

TEST_CASE("the extension's copy goes with its slot, and a standby's own slot stays") {
  NodeWithSlots node(15);
  const act::LogicalSlots own{.slots = {{.name = "copy"}, {.name = "own"}}};
  REQUIRE(act::remember_slots(node.context(), {1, {{.name = "copy"}}}, own).has_value());
  CHECK(act::obsolete_slots(node.context(), {1, {{.name = "copy"}}}, own).empty());
  CHECK(act::obsolete_slots(node.context(), {1, {}}, own) == SlotNames{"copy"});
  CHECK(act::obsolete_slots(node.context(), {2, {}}, own).empty());
}

TEST_CASE("a slot that is made anew, or lacks its snapshot, is lost on the new primary") {
  NodeWithSlots node(15);
  const act::LogicalSlots before{1,
                                 {{.name = "anew", .synced = true},
                                  {.name = "bare", .synced = true},
                                  {.name = "copied", .synced = true}}};
  act::LogicalSlots own{.slots = {before.slots[1], before.slots[2]}};
  REQUIRE(act::remember_slots(node.context(), before, own).has_value());
  own.slots.back().active = true;
  REQUIRE(act::remember_slots(node.context(), before, own).has_value());
  act::LogicalSlots after{2, before.slots};
  after.slots[1].synced = false;
  REQUIRE(act::report_lost_slots(node.context(), after).has_value());
  const auto troubles = act::noted_troubles(node.context());
  REQUIRE(troubles.size() == 1);
  CHECK(troubles.front().what == "anew, bare");
}
