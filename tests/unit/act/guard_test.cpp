// The guard's server watch, against a node with faults on demand.
#include <doctest/doctest.h>

#include <thread>

#include "fake_node.hpp"
#include "model/fence_record.hpp"
#include "node/act/failover/promote.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/crash_watch.hpp"
#include "node/act/guard/freeze_watch.hpp"
#include "node/act/guard/health_answer.hpp"
#include "node/act/guard/node_role_repair.hpp"
#include "node/act/guard/server_watch.hpp"
#include "node/act/pause.hpp"
#include "node/act/pgpool/self_attach.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/rejoin/rejoin.hpp"

using namespace pgmahout;
using model::ServiceState;
using ports::Duration;
using Done = std::vector<std::string>;

namespace {

void crash(FakeNode& node) {
  node.server.runs = false;
  node.server.service = ServiceState::failed;
}

// Records that this node's server has been primary.
void make_primary(FakeNode& node) {
  const auto identifier = model::parse_system_identifier("7000000000000000001").value();
  node.server.control.system_identifier = identifier;
  node.server.control.checkpoint.timeline = {1};
  REQUIRE(act::arm_primary(node.context(), {identifier, {1}}).has_value());
}

template <typename Watcher>
void look_for(Watcher& watcher, FakeNode& node, Duration time, Duration pause) {
  const auto until = node.clock.now() + time;
  while (node.clock.now() < until) {
    watcher.poll();
    node.clock.sleep_for(pause);
  }
}

// A standby that keeps replying, as long as the test calls this between two checks.
void reply(FakeNode& node) {
  node.sql.replies["n1"] = std::to_string(node.clock.now().time_since_epoch().count());
}

settings::Timers fast() { return settings::timers_of(model::FailoverProfile::fast); }

}  // namespace

TEST_CASE("a crashed server is started at the first check, a stopped server never") {
  FakeNode node;
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  crash_watch.poll();
  CHECK(node.server.done.empty());
  crash(node);
  crash_watch.poll();
  CHECK(node.server.done == Done{"start"});
  node.server.runs = false;
  node.server.service = ServiceState::stopped;
  look_for(crash_watch, node, Duration{60000}, Duration{50});
  CHECK(node.server.done == Done{"start"});
}

TEST_CASE("a server that does not come up is started again at growing intervals") {
  FakeNode node;
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  crash(node);
  node.server.starts = false;
  look_for(crash_watch, node, Duration{60000}, Duration{50});
  const auto tries = node.server.done.size();
  CHECK(tries >= 5);
  CHECK(tries <= 8);
}

TEST_CASE("a fenced server stays down, a self-fenced server is started through the gate") {
  FakeNode node;
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  crash(node);
  node.store.records[model::kFenceRecord] = to_text(model::Fence{.reason = "replaced"});
  look_for(crash_watch, node, Duration{10000}, Duration{50});
  CHECK(node.server.done.empty());
  node.store.records[model::kFenceRecord] =
      to_text(model::Fence{.reason = "cut off", .isolated = true});
  node.server.service = ServiceState::stopped;
  look_for(crash_watch, node, Duration{1000}, Duration{50});
  CHECK(node.server.done == Done{"start"});
}

TEST_CASE("a server that a failover has released is started through the gate, unless it is held") {
  for (const bool held : {false, true}) {
    FakeNode node;
    const auto context = node.context();
    act::CrashWatch crash_watch(context, *node.last_observation);
    crash(node);
    node.server.service = ServiceState::stopped;
    node.store.records[model::kFenceRecord] =
        to_text(model::Fence{.reason = "replaced", .released = true, .held = held});
    look_for(crash_watch, node, Duration{1000}, Duration{50});
    CHECK(node.server.done == (held ? Done{} : Done{"start"}));
  }
}

TEST_CASE("a crashed primary that is to be replaced is handed over once, then started after all") {
  FakeNode node;
  node.cluster.restart = model::Restart::never;
  make_primary(node);
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  crash(node);
  look_for(crash_watch, node, Duration{15000}, Duration{50});
  CHECK(node.shell.ran == Done{"pcp_detach_node 0"});
  CHECK(node.server.done.empty());
  look_for(crash_watch, node, Duration{10000}, Duration{50});
  CHECK(node.server.done == Done{"start"});
}

namespace {

// A primary that crashed with so much WAL to replay, and two standbys that answer.
void crash_with_backlog(FakeNode& node, std::uint64_t segments) {
  node.cluster.restart = model::Restart::quickest;
  node.sql.standbys = {"n1", "n2"};
  make_primary(node);
  node.server.control.wal_segment_bytes = 16U << 20U;
  node.server.control.redo = {0};
  node.server.wal_file = fmt::format("{:08X}{:08X}{:08X}", 1, 0, segments);
  crash(node);
}

}  // namespace

TEST_CASE("a primary with much WAL to replay is handed over, a primary with little is started") {
  for (const bool much : {true, false}) {
    CAPTURE(much);
    FakeNode node;
    crash_with_backlog(node, much ? 64 : 1);
    const auto context = node.context();
    act::CrashWatch crash_watch(context, *node.last_observation);
    look_for(crash_watch, node, Duration{1000}, Duration{50});
    CHECK((node.shell.ran == Done{"pcp_detach_node 0"}) == much);
    CHECK((node.server.done == Done{"start"}) == !much);
  }
}

TEST_CASE(
    "a primary that has just crashed is handed over based on the last replies of its standbys") {
  for (const int standbys : {2, 1}) {
    CAPTURE(standbys);
    FakeNode node;
    crash_with_backlog(node, 1);
    node.server.took_to_start = Duration{4000};
    node.server.runs = true;
    const auto context = node.context();
    act::CrashWatch crash_watch(context, *node.last_observation);
    crash_watch.poll();
    node.last_observation->set(
        {.is_primary = true, .standbys_heard = standbys, .when = node.clock.now()});
    crash(node);
    // No standby would answer now.
    node.sql.silent = true;
    crash_watch.poll();
    CHECK((node.shell.ran == Done{"pcp_detach_node 0"}) == (standbys == 2));
    CHECK((node.server.done == Done{"start"}) == (standbys == 1));
  }
}

TEST_CASE("a primary is handed over on a machine that takes long to start a server") {
  FakeNode node;
  crash_with_backlog(node, 1);
  node.server.took_to_start = Duration{2500};
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  crash_watch.poll();
  CHECK(node.shell.ran == Done{"pcp_detach_node 0"});
}

TEST_CASE("a primary whose start takes long is replaced only if it still recovers") {
  for (const bool recovers : {true, false}) {
    CAPTURE(recovers);
    FakeNode node;
    crash_with_backlog(node, 1);
    node.server.start_is_late = true;
    if (recovers) node.sql.starting = {"n0"};
    const auto context = node.context();
    act::CrashWatch crash_watch(context, *node.last_observation);
    crash_watch.poll();
    CHECK(node.server.done == (recovers ? Done{"start", "stop at once"} : Done{"start"}));
    CHECK(node.shell.ran.empty() == !recovers);
  }
}

TEST_CASE("a primary is started, however much it replays, where a takeover could lose commits") {
  const std::vector<std::function<void(FakeNode&)>> doubts{
      [](FakeNode& node) { node.sql.silent = true; },
      [](FakeNode& node) { node.cluster.replication.synchronous = model::Synchronous::off; },
      [](FakeNode& node) { node.cluster.replication.durability = model::Durability::preferred; },
      [](FakeNode& node) {
        REQUIRE(act::pause(node.context(), model::kByPerson, "work").has_value());
      }};
  for (const auto& doubt : doubts) {
    FakeNode node;
    crash_with_backlog(node, 64);
    doubt(node);
    const auto context = node.context();
    act::CrashWatch crash_watch(context, *node.last_observation);
    look_for(crash_watch, node, Duration{1000}, Duration{50});
    CHECK(node.server.done == Done{"start"});
  }
}

TEST_CASE("a primary that was handed over to save time is started soon if no standby replaced it") {
  FakeNode node;
  crash_with_backlog(node, 64);
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  look_for(crash_watch, node, Duration{4000}, Duration{50});
  CHECK(node.server.done.empty());
  look_for(crash_watch, node, Duration{2000}, Duration{50});
  CHECK(node.server.done == Done{"start"});
}

TEST_CASE("the replay speed after one crash predicts the replay time after the next") {
  FakeNode node;
  const auto context = node.context();
  const std::uint64_t bytes = 1U << 30U;
  const auto usual = act::time_to_replay(context, bytes);
  node.sql.uptime_ms = "2000";
  act::note_replay(context, bytes);
  CHECK(act::time_to_replay(context, bytes) == Duration{2000});
  CHECK(usual > Duration{2000});
  node.sql.uptime_ms = "9000";
  act::note_replay(context, 1U << 20U);
  CHECK(act::time_to_replay(context, bytes) == Duration{2000});
}

TEST_CASE("a crashed primary without room for a WAL segment is handed over") {
  FakeNode node;
  make_primary(node);
  const auto context = node.context();
  act::CrashWatch crash_watch(context, *node.last_observation);
  crash(node);
  node.server.control.wal_segment_bytes = 16U << 20U;
  node.server.free = (16U << 20U) - 1;
  look_for(crash_watch, node, Duration{1000}, Duration{50});
  CHECK(node.shell.ran == Done{"pcp_detach_node 0"});
  CHECK(node.server.done.empty());
}

TEST_CASE("a crashed primary with enough or unknown free space is started") {
  for (const auto free : {std::optional<std::uint64_t>{16U << 20U}, {}}) {
    FakeNode node;
    make_primary(node);
    const auto context = node.context();
    act::CrashWatch crash_watch(context, *node.last_observation);
    crash(node);
    node.server.control.wal_segment_bytes = 16U << 20U;
    node.server.free = free;
    look_for(crash_watch, node, Duration{1000}, Duration{50});
    CHECK(node.server.done == Done{"start"});
  }
}

TEST_CASE("a running primary records its role, and is left alone while a standby replies") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  node.watchdog.quorum = "QUORUM ABSENT";
  for (int poll = 0; poll < 40; ++poll) {
    reply(node);
    watch.poll();
    node.clock.sleep_for(Duration{250});
  }
  CHECK(node.server.done.empty());
  CHECK(node.shell.ran.empty());
  CHECK(node.server.standby_signal);
  CHECK(act::read_primary_record(context)->has_value());
}

TEST_CASE("a node reports its server's role from the guard's last check") {
  FakeNode node;
  const auto context = node.context();
  const auto told = [&](const char* path) {
    return act::answer_health_check(context, *node.last_observation, path, 0).value();
  };
  CHECK(told("/primary") == decide::Offer::unknown);
  act::ServerWatch watch(context, fast(), *node.last_observation);
  node.sql.names = "ANY 1 (n1, n2)";
  node.sql.elected = false;
  watch.poll();
  CHECK(told("/primary") == decide::Offer::no);  // it was promoted by hand
  reply(node);
  watch.poll();
  CHECK(told("/primary") == decide::Offer::yes);
  node.clock.sleep_for(Duration{60000});
  CHECK(told("/primary") == decide::Offer::unknown);
  node.sql.in_recovery = true;
  watch.poll();
  CHECK(told("/primary") == decide::Offer::no);
  node.server.runs = false;
  CHECK(told("/replica") == decide::Offer::no);
}

TEST_CASE("a held-back answer is released by the primary's acceptance, or after its time") {
  act::LastObservation last_observation;
  const auto begun = std::chrono::steady_clock::now();
  last_observation.await_acceptance(Duration{20});
  CHECK(std::chrono::steady_clock::now() - begun >= Duration{20});
  const std::jthread guard([&] {
    last_observation.set({.is_primary = true});
    std::this_thread::sleep_for(Duration{20});
    last_observation.set({.is_primary = true, .is_accepted = true});
  });
  constexpr std::chrono::minutes kNever{2};
  last_observation.await_acceptance(kNever);
  CHECK(last_observation.get().is_accepted);
  CHECK(std::chrono::steady_clock::now() - begun < kNever);
}

TEST_CASE("the guard polls closely from a promotion until the new primary is accepted") {
  FakeNode node;
  node.cluster.proxy.wanted = true;
  node.sql.names = "ANY 1 (n1, n2)";
  node.sql.in_recovery = node.server.standby_signal = true;
  const auto context = act::within(node.context(), Duration{1000});
  std::vector<Duration::rep> rests;
  node.server.on_rest = [&](const ports::Deadline& deadline) {
    rests.push_back(deadline.remaining().count());
    deadline.sleep(deadline.remaining());
    if (rests.size() == 1) node.server.standby_signal = false;
    if (rests.size() == 2) node.sql.in_recovery = false;
    if (rests.size() == 3) reply(node);
  };
  act::ServerWatch(context, fast(), *node.last_observation).run();
  CHECK(rests == std::vector<Duration::rep>{250, 20, 20, 250, 250, 210});
  CHECK(node.last_observation->get().is_accepted);
}

TEST_CASE("an accepted primary is asked for its whole state only after another promotion") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  look_for(watch, node, Duration{2000}, Duration{250});
  const int settled = node.sql.states_asked;
  look_for(watch, node, Duration{2000}, Duration{250});
  CHECK(node.sql.states_asked == settled);
  node.server.standby_signal = false;
  watch.poll();
  CHECK(node.sql.states_asked == settled + 1);
}

TEST_CASE("a promotion is polled over the open session") {
  FakeNode node;
  node.sql.in_recovery = true;
  const auto context = node.context();
  const auto session = context.sql.connect(act::local_superuser(context), context.deadline);
  CHECK(act::promote(context, **session, context.self, [&] { node.sql.in_recovery = false; }));
  CHECK(node.sql.logins == 1);
}

TEST_CASE("a primary without quorum and standbys fences itself, one with a quorum does not") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  reply(node);
  look_for(watch, node, Duration{10000}, Duration{250});
  CHECK(node.server.done.empty());
  node.watchdog.quorum = "QUORUM ABSENT";
  look_for(watch, node, Duration{1500}, Duration{250});
  CHECK(node.server.done == Done{"stop at once"});
  CHECK(model::parse_fence(node.store.records.at(model::kFenceRecord)).isolated);
}

TEST_CASE("a primary that waits for standbys gets a grace period until the first one connects") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  node.sql.names = R"(ANY 1 ("postgres2", "postgres3"))";
  node.watchdog.quorum = "QUORUM ABSENT";
  node.server.runs = false;
  watch.poll();
  node.server.runs = true;
  look_for(watch, node, Duration{15000}, Duration{250});
  CHECK(node.server.done.empty());
  reply(node);
  watch.poll();
  node.sql.replies.clear();
  look_for(watch, node, Duration{1500}, Duration{250});
  CHECK(node.server.done == Done{"stop at once"});
}

TEST_CASE("a restarted guard grants no grace period") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  node.sql.names = R"(ANY 1 ("postgres2", "postgres3"))";
  node.watchdog.quorum = "QUORUM ABSENT";
  look_for(watch, node, Duration{1000}, Duration{250});
  CHECK(node.server.done == Done{"stop at once"});
}

TEST_CASE("a primary that is cut off is stopped also when its disk is full") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  node.watchdog.quorum = "QUORUM ABSENT";
  watch.poll();
  node.store.full = true;
  look_for(watch, node, Duration{4000}, Duration{250});
  CHECK(node.server.done == Done{"stop at once"});
}

TEST_CASE("a starting primary is stopped when a failover freezes a standby of its timeline") {
  const auto done_on_timeline = [](std::uint32_t timeline) {
    FakeNode node;
    node.server.control.checkpoint.timeline = {timeline};
    node.sql.starting = {"n0"};
    node.sql.in_recovery = node.sql.frozen = node.sql.in_turn = true;
    const auto context = node.context();
    act::FreezeWatch(context, *node.last_observation).poll();
    return node.server.done;
  };
  CHECK(done_on_timeline(1) == Done{"stop at once"});
  // The standbys are on timeline 1, so that failover may be the one that promoted this server.
  CHECK(done_on_timeline(2).empty());
}

TEST_CASE("a context with another cluster still announces a new primary") {
  FakeNode node;
  int calls = 0;
  auto context = node.context();
  context.on_primary = [&] { ++calls; };
  act::with_cluster(context, node.cluster).on_primary();
  CHECK(calls == 1);
}

TEST_CASE("a self-fence does not replace a permanent fence") {
  FakeNode node;
  const auto context = node.context();
  REQUIRE(act::fence(context, {.reason = "replaced"}, ports::StopMode::immediate).has_value());
  const auto again =
      act::fence(context, {.reason = "cut off", .isolated = true}, ports::StopMode::immediate);
  REQUIRE(again.has_value());
  CHECK(again->was_fenced);
  CHECK(model::parse_fence(node.store.records.at(model::kFenceRecord)).keeps_down());
}

TEST_CASE("of two who fence a node at once, the second hears that it was fenced") {
  FakeNode first;
  CHECK_FALSE(
      act::fence(first.context(), {.reason = "a"}, ports::StopMode::immediate).value().was_fenced);
  FakeNode second;
  second.store.of_a_rival = first.store.records;
  CHECK(
      act::fence(second.context(), {.reason = "b"}, ports::StopMode::immediate).value().was_fenced);
}

TEST_CASE("a node that has become primary meanwhile is not held down") {
  FakeNode node;
  const auto held = act::hold(node.context(), "a new disk", nullptr);
  REQUIRE_FALSE(held.has_value());
  CHECK(held.error().kind == model::ErrorKind::refused);
  CHECK(node.server.done.empty());
  CHECK_FALSE(node.store.records.contains(model::kFenceRecord));
}

TEST_CASE("one of two writers is held down at once, as long as the other writes") {
  FakeNode node;
  const auto context = node.context();
  const auto& nodes = node.cluster.nodes;
  node.sql.standbys = {"n1"};
  CHECK_FALSE(act::hold(context, "the wrong one", &nodes.at(0)).has_value());
  CHECK_FALSE(act::hold(context, "the wrong one", &nodes.at(1)).has_value());
  CHECK(node.server.done.empty());
  node.sql.standbys.clear();
  CHECK(act::hold(context, "the wrong one", &nodes.at(1)).has_value());
  CHECK(node.server.done == Done{"stop at once"});
}

TEST_CASE("a node that a user holds down stays down until a user releases it") {
  FakeNode node;
  auto context = node.context();
  node.server.standby_signal = true;
  node.sql.in_recovery = true;
  REQUIRE(act::hold(context, "a new disk", nullptr).has_value());
  CHECK(node.server.done.back() == "stop");
  CHECK_FALSE(act::check_not_held(context).has_value());
  const auto record = [&] { return **act::read_fence(context); };
  CHECK(record().held);
  SUBCASE("a failover neither lifts nor forgets it") {
    REQUIRE(
        act::fence(context, {.reason = "replaced", .operation = "7"}, ports::StopMode::immediate));
    CHECK(record().held);
    CHECK_FALSE(act::unfence_after(context, "7").value());
    CHECK(act::release(context, "7").value());
    CHECK(record().keeps_down());
    CHECK_FALSE(act::lift_answered_fence(context).value());
  }
  SUBCASE("it cannot rejoin meanwhile") {
    const auto rejoined = act::rejoin::preview(context, {.primary = node.cluster.nodes.at(1)});
    REQUIRE_FALSE(rejoined.has_value());
    CHECK(rejoined.error().hint.contains("unfence n0"));
  }
  CHECK(act::let_go(context).value());
  CHECK(act::check_not_held(context).has_value());
  CHECK_FALSE(record().held);
  CHECK_FALSE(act::let_go(context).value());
}

TEST_CASE("a primary on a full disk is not shut down cleanly, because its fence cannot be stored") {
  FakeNode node;
  const auto context = node.context();
  node.store.full = true;
  CHECK_FALSE(act::fence(context, {.reason = "a test"}, ports::StopMode::orderly).has_value());
  CHECK(node.server.done.empty());
  CHECK_FALSE(act::fence(context, {.reason = "a test"}, ports::StopMode::immediate).has_value());
  CHECK(node.server.done == Done{"stop at once"});
  CHECK(node.server.standby_signal);
}

TEST_CASE("a hanging primary is stopped without a fence, a hanging standby is not stopped") {
  FakeNode node;
  const auto context = node.context();
  act::ServerWatch watch(context, fast(), *node.last_observation);
  reply(node);
  watch.poll();
  // Its open session still works, but the kernel shows that the postmaster is blocked.
  node.sql.silent = node.server.held = true;
  look_for(watch, node, Duration{2900}, Duration{250});
  CHECK(node.server.done.empty());
  look_for(watch, node, Duration{2000}, Duration{250});
  CHECK(node.server.done == Done{"stop at once"});
  CHECK_FALSE(node.store.records.contains(model::kFenceRecord));

  FakeNode standby;
  const auto there = standby.context();
  act::ServerWatch other(there, fast(), *node.last_observation);
  standby.sql.in_recovery = true;
  other.poll();
  standby.sql.silent = true;
  look_for(other, standby, Duration{60000}, Duration{250});
  CHECK(standby.server.done.empty());
}

TEST_CASE("a calm cluster is polled half as often in the profile balanced") {
  const auto polls = [](model::FailoverProfile profile, Duration calm_for) {
    FakeNode node;
    node.cluster.failover_profile = profile;
    make_primary(node);
    node.sql.standbys = {"n1", "n2"};
    const auto context = node.context();
    act::ClusterPoller poller(context);
    int count = 0;
    act::NodeRoleRepair repair(context, poller, [&](Duration, int) { ++count; });
    look_for(repair, node, calm_for, Duration{1000});
    count = 0;
    look_for(repair, node, Duration{10000}, Duration{1000});
    return count;
  };
  CHECK(polls(model::FailoverProfile::balanced, Duration{10000}) == 10);
  CHECK(polls(model::FailoverProfile::balanced, Duration{60000}) == 5);
  CHECK(polls(model::FailoverProfile::fast, Duration{60000}) == 10);
  CHECK(polls(model::FailoverProfile::safe, Duration{60000}) == 10);
}

TEST_CASE("the poller rests only while every server answers, and shares that result") {
  FakeNode node;
  const auto context = node.context();
  act::ClusterPoller poller(context);
  const auto begun = poller.poll_now().begun;
  poller.rest();
  CHECK(poller.is_resting());
  node.clock.sleep_for(Duration{2000});
  CHECK_FALSE(poller.is_resting());
  CHECK(poller.recent().begun == begun);
  node.sql.silent = true;
  act::ClusterPoller in_vain(context);
  (void)in_vain.poll_now();
  in_vain.rest();
  CHECK_FALSE(in_vain.is_resting());
}

TEST_CASE("a primary that runs outside of its service is brought back into it") {
  FakeNode node;
  make_primary(node);
  node.server.service = ServiceState::failed;
  node.sql.standbys = {"n1", "n2"};
  node.sql.resume_refused = "recovery is not in progress";
  const auto context = node.context();
  act::ClusterPoller poller(context);
  act::NodeRoleRepair node_role_repair(context, poller);
  look_for(node_role_repair, node, Duration{5000}, Duration{1000});
  CHECK(node.server.done.empty());
  look_for(node_role_repair, node, Duration{15000}, Duration{1000});
  CHECK(node.server.done == Done{"stop", "start"});
}

TEST_CASE(
    "a former primary that is in recovery and follows no node is restarted through the gate") {
  FakeNode node;
  make_primary(node);
  node.sql.in_recovery = true;
  node.sql.frozen = true;
  const auto context = node.context();
  act::ClusterPoller poller(context);
  act::NodeRoleRepair node_role_repair(context, poller);
  // It is promoting itself, or has just done it: the promotion must end undisturbed.
  for (const auto* refused : {"standby promotion is ongoing", "recovery is not in progress"}) {
    node.sql.resume_refused = refused;
    look_for(node_role_repair, node, Duration{30000}, Duration{1000});
    CHECK(node.server.done.empty());
  }
  node.sql.resume_refused.clear();
  look_for(node_role_repair, node, Duration{2000}, Duration{1000});
  CHECK(node.server.done == Done{"stop", "start"});
}

TEST_CASE("a former primary in recovery is restarted also while all passwords fail") {
  const auto done = [](bool was_primary, bool in_recovery) {
    FakeNode node;
    if (was_primary) make_primary(node);
    node.sql.in_recovery = node.sql.frozen = in_recovery;
    node.sql.passwords_fail = true;
    const auto context = node.context();
    act::ClusterPoller poller(context);
    act::NodeRoleRepair node_role_repair(context, poller);
    look_for(node_role_repair, node, Duration{15000}, Duration{1000});
    return node.server.done;
  };
  CHECK(done(true, true) == Done{"stop", "start"});
  CHECK(done(true, false).empty());
  CHECK(done(false, true).empty());
}

TEST_CASE(
    "a primary that Pgpool-II has just detached is not attached at once: it may be replaced") {
  FakeNode node;
  make_primary(node);
  node.sql.standbys = {"n1", "n2"};
  const auto context = node.context();
  act::ClusterPoller poller(context);
  act::SelfAttach self_attach(context);
  act::NodeRoleRepair node_role_repair(
      context, poller, [&](Duration settled, int primary) { self_attach.poll(settled, primary); });
  const auto attached = [&] {
    return std::ranges::find(node.shell.ran, "pcp_attach_node 0") != node.shell.ran.end();
  };
  look_for(node_role_repair, node, Duration{30000}, Duration{1000});
  node.shell.down_at["127.0.0.1"] = "0";
  look_for(node_role_repair, node, Duration{2000}, Duration{1000});
  CHECK_FALSE(attached());
  look_for(node_role_repair, node, Duration{4000}, Duration{1000});
  CHECK(attached());
}

TEST_CASE("a standby is attached only once Pgpool-II can log in there") {
  FakeNode node;
  node.shell.down_at["127.0.0.1"] = "0";
  node.sql.locked_out = {node.cluster.pgpool.user};
  const auto context = node.context();
  act::SelfAttach self_attach(context);
  self_attach.poll(Duration{10000}, 1);
  CHECK(std::ranges::count(node.shell.ran, "pcp_attach_node 0") == 0);
  node.sql.locked_out.clear();
  self_attach.poll(Duration{10000}, 1);
  CHECK(std::ranges::count(node.shell.ran, "pcp_attach_node 0") > 0);
}

TEST_CASE(
    "a host that answers again counts as evidence only after its server has had time to start") {
  const auto seen = [](const char* silence) {
    model::NodeState other{.name = "n1", .id = 1};
    other.silence = model::Error{.what = silence};
    return model::Observation{{{.name = "n0", .id = 0}, other}};
  };
  act::UnheardNodeTracker unheard;
  const ports::TimePoint begin{std::chrono::seconds{100}};
  CHECK(unheard.poll(seen("No route to host"), 0, begin) == "n1");
  CHECK(unheard.poll(seen("Connection refused"), 0, begin + Duration{1000}) == "n1");
  CHECK(unheard.poll(seen("Connection refused"), 0, begin + Duration{10999}) == "n1");
  CHECK(unheard.poll(seen("Connection refused"), 0, begin + Duration{11000}).empty());
}
