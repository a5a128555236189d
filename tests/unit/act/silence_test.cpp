#include "node/act/failover/silence.hpp"

#include <doctest/doctest.h>

#include "fake_node.hpp"
#include "node/act/failover/failover.hpp"
#include "node/act/failover/freeze.hpp"

namespace pgmahout {

namespace {

using ports::Duration;

constexpr ports::TimePoint kObservedAt{std::chrono::seconds{100}};
constexpr Duration kTimeout{3000};

model::NodeState silent_standby(int id) {
  model::NodeState node{.id = id};
  node.server = model::ServerState{.in_recovery = true};
  return node;
}

// Its WAL receiver is still running.
model::NodeState hearing(int id, std::int64_t ms_ago) {
  auto node = silent_standby(id);
  node.server->heard_ms_ago = ms_ago;
  return node;
}

// Its WAL receiver has exited, and its guard knows when it last heard the primary.
model::NodeState noted(int id, std::int64_t ms_ago) {
  auto node = silent_standby(id);
  node.server->silent_ms = ms_ago;
  return node;
}

// Its WAL receiver has exited since its guard's last check.
model::NodeState just_cut_off(int id, std::int64_t ms_ago) {
  auto node = silent_standby(id);
  node.server->longest_silence_ms = ms_ago;
  return node;
}

// Two standbys without their primary, whose port returns a configurable error.
struct Orphans : FakeNode {
  struct WithoutPrimary : Sql {
    model::Error word;

    model::Result<std::unique_ptr<ports::SqlSession>> connect(
        const ports::SqlTarget& target, const ports::Deadline& deadline) override {
      if (target.node == "n0") return std::unexpected(word);
      return Sql::connect(target, deadline);
    }
  } orphans;

  // The error of a failover with that time limit.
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
                            .manager = whole.manager,
                            .deadline = whole.deadline.within(time),
                            .log = whole.log};
    const auto done = act::failover(here, {.node_id = 0, .new_main_id = 1, .old_primary_id = 0});
    return done ? model::Error{.what = "somebody was promoted"} : done.error();
  }
};

act::Silence after(std::vector<model::NodeState> nodes) {
  act::Silence silence(kTimeout);
  silence.add_observation({std::move(nodes)}, kObservedAt);
  return silence;
}

}  // namespace

TEST_CASE("the old primary's silence counts from when any standby last heard it") {
  CHECK(after({hearing(0, 1200), noted(1, 2500)}).since() == kObservedAt - Duration{1200});
  CHECK(after({noted(1, 2500)}).since() == kObservedAt - Duration{2500});
  // A primary does not speak for itself; without a standby nothing is known.
  model::NodeState primary{.id = 0};
  primary.server = model::ServerState{};
  CHECK(after({primary, noted(1, 2500)}).since() == kObservedAt - Duration{2500});
  CHECK(after({}).since() == kObservedAt);
  // Clocks that were changed.
  CHECK(after({hearing(0, 90000)}).since() == kObservedAt - kTimeout);
  CHECK(after({hearing(0, -90000)}).since() == kObservedAt);
}

TEST_CASE("a standby that cannot tell yet is asked again") {
  auto silence = after({silent_standby(0), hearing(1, 2900), noted(2, 3000)});
  CHECK(silence.is_doubtful());
  CHECK(silence.since() == kObservedAt);
  const auto later = kObservedAt + Duration{1000};
  silence.fill_in({{silent_standby(0)}}, later);
  CHECK(silence.since() == kObservedAt);
  // We stopped the second standby's WAL receiver, so its guard's report is ignored.
  silence.fill_in({{noted(0, 4100), noted(1, 4200)}}, later);
  CHECK_FALSE(silence.is_doubtful());
  CHECK(silence.since() == kObservedAt - Duration{2900});
}

TEST_CASE("the time when the old primary was last heard is reported only if a standby knows it") {
  CHECK(after({hearing(0, 1200), noted(1, 2500)}).last_heard() == kObservedAt - Duration{1200});
  CHECK(after({silent_standby(0), noted(1, 2500)}).last_heard() == kObservedAt - Duration{2500});
  CHECK_FALSE(after({silent_standby(0)}).last_heard());
  CHECK_FALSE(after({}).last_heard());
}

TEST_CASE("the guard's note of a WAL receiver that just exited gives a gap, and shortens no wait") {
  auto silence = after({just_cut_off(0, 3100), just_cut_off(1, 3400)});
  CHECK(silence.last_heard() == kObservedAt - Duration{3100});
  CHECK(silence.is_doubtful());
  CHECK(silence.since() == kObservedAt);
  CHECK(after({just_cut_off(0, 3100), noted(1, 2500)}).last_heard() ==
        kObservedAt - Duration{2500});
  silence.add_observation({{silent_standby(0)}}, kObservedAt);
  CHECK_FALSE(silence.last_heard());
}

TEST_CASE(
    "a failover that times out before the old primary must have stopped promotes no standby") {
  Orphans orphans;
  orphans.cluster.replication.standbys_lost = model::StandbysLost::degrade;
  orphans.orphans.word = {.kind = model::ErrorKind::no_answer, .what = "no answer"};
  const auto error = orphans.fail_over_within(Duration{1000});
  CHECK(error.kind == model::ErrorKind::refused);
  CHECK(error.what.contains("before the old primary is known to have stopped itself"));
}

TEST_CASE("a failover that times out before the election promotes no standby") {
  Orphans orphans;
  orphans.cluster.replication.standbys_lost = model::StandbysLost::degrade;
  orphans.orphans.word = {.what = "Connection refused"};
  const auto error = orphans.fail_over_within(Duration{700});
  CHECK(error.kind == model::ErrorKind::refused);
  CHECK(error.what.contains("the time is up"));
}

TEST_CASE("a failover does not try to fence a host that is gone and can confirm no commit") {
  const auto tries_fence = [](const char* lost_hosts, const model::Error& word,
                              model::StandbysLost standbys_lost) {
    Orphans orphans;
    orphans.cluster.replication.standbys_lost = standbys_lost;
    orphans.store.records["lost_hosts"] = lost_hosts;
    orphans.orphans.word = word;
    (void)orphans.fail_over_within(Duration{2000});
    return !orphans.shell.ran.empty();
  };
  const model::Error silence{.kind = model::ErrorKind::no_answer, .what = "no answer"};
  CHECK_FALSE(tries_fence("0", silence, model::StandbysLost::block));
  CHECK(tries_fence("", silence, model::StandbysLost::block));
  CHECK(tries_fence("0", {.what = "Connection refused"}, model::StandbysLost::block));
  CHECK(tries_fence("0", silence, model::StandbysLost::degrade));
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
