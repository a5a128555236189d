#include "node/act/failover/silence.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/failover/freeze.hpp"

namespace pgmahout {

namespace {

using ports::Duration;

constexpr ports::TimePoint kNow{std::chrono::seconds{100}};
constexpr Duration kTimeout{3000};

model::NodeState silent_standby(int id) {
  model::NodeState node{.id = id};
  node.server = model::ServerState{.in_recovery = true};
  return node;
}

// Its receiver runs still.
model::NodeState hearing(int id, std::int64_t ms_ago) {
  auto node = silent_standby(id);
  node.server->heard_ms_ago = ms_ago;
  return node;
}

// Its receiver has ended, and its guard knows when it heard something last.
model::NodeState noted(int id, std::int64_t ms_ago) {
  auto node = silent_standby(id);
  node.server->silent_ms = ms_ago;
  return node;
}

// Two standbys without their primary, whose port says what it is told to.
struct Orphans : FakeNode {
  struct WithoutPrimary : Sql {
    model::Error word;

    model::Result<std::unique_ptr<ports::SqlSession>> connect(
        const ports::SqlTarget& target, const ports::Deadline& deadline) override {
      if (target.node == "n0") return std::unexpected(word);
      return Sql::connect(target, deadline);
    }
  } orphans;

  // What a failover says that has no more time than that.
  model::Error fail_over_within(Duration time) {
    orphans.in_recovery = true;
    self = 1;
    const auto whole = context();
    const act::Context here{.cluster = whole.cluster,
                            .self = whole.self,
                            .layout = whole.layout,
                            .shell = whole.shell,
                            .sql = orphans,
                            .server = whole.server,
                            .pgpool = whole.pgpool,
                            .watchdog = whole.watchdog,
                            .addresses = whole.addresses,
                            .store = whole.store,
                            .runner = whole.runner,
                            .deadline = whole.deadline.within(time),
                            .log = whole.log};
    const auto done = act::failover(here, {.node_id = 0, .new_main_id = 1, .old_primary_id = 0});
    return done ? model::Error{.what = "somebody was promoted"} : done.error();
  }
};

act::Silence after(std::vector<model::NodeState> nodes) {
  act::Silence silence(kTimeout);
  silence.take_in({std::move(nodes)}, kNow);
  return silence;
}

}  // namespace

TEST_CASE("who heard the old primary last tells since when it is silent") {
  CHECK(after({hearing(0, 1200), noted(1, 2500)}).since() == kNow - Duration{1200});
  CHECK(after({noted(1, 2500)}).since() == kNow - Duration{2500});
  // A primary is no witness of itself, and without any nothing is known.
  model::NodeState primary{.id = 0};
  primary.server = model::ServerState{};
  CHECK(after({primary, noted(1, 2500)}).since() == kNow - Duration{2500});
  CHECK(after({}).since() == kNow);
  // Clocks that were set.
  CHECK(after({hearing(0, 90000)}).since() == kNow - kTimeout);
  CHECK(after({hearing(0, -90000)}).since() == kNow);
}

TEST_CASE("a standby that cannot tell yet is asked again") {
  auto silence = after({silent_standby(0), hearing(1, 2900), noted(2, 3000)});
  CHECK(silence.is_doubtful());
  CHECK(silence.since() == kNow);
  const auto later = kNow + Duration{1000};
  silence.fill_in({{silent_standby(0)}}, later);
  CHECK(silence.since() == kNow);
  // We have ended the receiver of the second: what its guard says of that is not taken in.
  silence.fill_in({{noted(0, 4100), noted(1, 4200)}}, later);
  CHECK_FALSE(silence.is_doubtful());
  CHECK(silence.since() == kNow - Duration{2900});
}

TEST_CASE("what standbys told of the old primary is no guess of when it was heard") {
  CHECK(after({hearing(0, 1200), noted(1, 2500)}).told() == kNow - Duration{1200});
  CHECK(after({silent_standby(0), noted(1, 2500)}).told() == kNow - Duration{2500});
  CHECK_FALSE(after({silent_standby(0)}).told());
  CHECK_FALSE(after({}).told());
}

TEST_CASE("a failover whose time ends before the old primary must be silent promotes nobody") {
  Orphans orphans;
  orphans.cluster.replication.standbys_lost = model::StandbysLost::degrade;
  orphans.orphans.word = {.kind = model::ErrorKind::no_answer, .what = "no answer"};
  const auto error = orphans.fail_over_within(Duration{1000});
  CHECK(error.kind == model::ErrorKind::refused);
  CHECK(error.what.contains("before the old primary is known to have stopped itself"));
}

TEST_CASE("a failover whose time ends before it has elected anybody promotes nobody") {
  Orphans orphans;
  orphans.cluster.replication.standbys_lost = model::StandbysLost::degrade;
  orphans.orphans.word = {.what = "Connection refused"};
  const auto error = orphans.fail_over_within(Duration{700});
  CHECK(error.kind == model::ErrorKind::refused);
  CHECK(error.what.contains("the time is up"));
}

TEST_CASE("a standby that promotes itself is not frozen") {
  FakeNode node;
  node.sql.in_recovery = true;
  const auto context = node.context();
  const auto freeze = [&] {
    const auto session = context.sql.connect(act::local_superuser(context), context.deadline);
    return act::freeze(**session, "", context.deadline);
  };
  CHECK(freeze().has_value());
  node.sql.resume_refused = "ERROR: standby promotion is ongoing";
  CHECK(freeze().error().kind == model::ErrorKind::refused);
  node.sql.resume_refused = "ERROR: disk full";
  CHECK(freeze().error().kind == model::ErrorKind::failed);
}

}  // namespace pgmahout
