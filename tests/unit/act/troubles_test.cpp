#include "node/act/troubles.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"

using namespace pgmahout;

namespace {

struct TroubledNode : FakeNode {
  TroubledNode() {
    cluster.proxy.wanted = true;
    cluster.pooler.wanted = true;
    cluster.entrance.hook = "hook";
    cluster.postgresql.logical_slots = true;
  }

  /// The note is reported until the change, and not after it.
  void check_ends(const char* topic, const auto& change) {
    act::note_trouble(context(), topic, {.what = "it failed"});
    CHECK(act::noted_troubles(context()).size() == 1);
    change();
    CHECK(act::noted_troubles(context()).empty());
  }
};

}  // namespace

TEST_CASE_FIXTURE(TroubledNode, "a trouble ends when the node no longer does that work") {
  auto& node = cluster.nodes.at(self);
  SUBCASE("the hook is removed") {
    check_ends(model::kEntranceTrouble, [&] { cluster.entrance.hook.clear(); });
  }
  SUBCASE("HAProxy is turned off") {
    check_ends(model::kHandoverTrouble, [&] { cluster.proxy.wanted = false; });
  }
  SUBCASE("PgBouncer is turned off") {
    check_ends(model::kLookupTrouble, [&] { cluster.pooler.wanted = false; });
  }
  SUBCASE("logical slots are turned off") {
    check_ends(model::kSlotsTrouble, [&] { cluster.postgresql.logical_slots = false; });
  }
  SUBCASE("the standby is delayed") {
    check_ends(model::kSlotsTrouble, [&] { node.delay_seconds = 60; });
  }
  SUBCASE("the witness becomes a server") {
    node.witness = true;
    check_ends(model::kWitnessTrouble, [&] { node.witness = false; });
  }
  SUBCASE("the server becomes a witness") {
    for (const char* topic :
         {model::kStartTrouble, model::kFilesTrouble, model::kLoginsTrouble, model::kPutBackTrouble,
          model::kLookupTrouble, model::kSlotsTrouble}) {
      CAPTURE(topic);
      node.witness = false;
      check_ends(topic, [&] { node.witness = true; });
      act::end_trouble(context(), topic);
    }
  }
}
