#include "node/act/entrance/pooler_hold.hpp"

#include <doctest/doctest.h>
#include <spdlog/sinks/ringbuffer_sink.h>

#include "fake_node.hpp"

using namespace pgmahout;
using namespace std::chrono_literals;

namespace {

struct HeldNode : FakeNode {
  HeldNode() {
    log.sinks().push_back(said);
    REQUIRE(act::hold_pooler(context(), "1"));
    clock.sleep_for(act::kPoolerLease);
  }
  [[nodiscard]] bool is_held_after_polls() {
    for (int poll = 0; poll < 3; ++poll) act::PoolerLease{context()}.poll();
    return !server.note(".pgmahout-pooler-held").empty();
  }
  std::shared_ptr<spdlog::sinks::ringbuffer_sink_mt> said =
      std::make_shared<spdlog::sinks::ringbuffer_sink_mt>(10);
};

}  // namespace

TEST_CASE("a pause that has run out ends also when PgBouncer is gone") {
  HeldNode node;
  node.sql.pooler_fails = {.kind = model::ErrorKind::no_answer, .what = "Connection refused"};
  CHECK_FALSE(node.is_held_after_polls());
  CHECK(node.said->last_raw().size() == 1);
}

TEST_CASE("a PgBouncer that hangs is resumed when it answers again") {
  HeldNode node;
  node.sql.pooler_fails = {.kind = model::ErrorKind::no_answer, .what = "no answer in time"};
  CHECK(node.is_held_after_polls());
  node.sql.pooler_fails.reset();
  CHECK_FALSE(node.is_held_after_polls());
  CHECK(node.said->last_raw().size() == 1);
}
