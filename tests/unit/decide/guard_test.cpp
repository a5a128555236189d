// The guard's decisions: crashed and isolated servers, nodes that do not stream, synchronous
// standby names, and refused failovers.
#include <doctest/doctest.h>

#include "decide/retry.hpp"
#include "node/decide/crash.hpp"
#include "node/decide/isolation.hpp"
#include "node/decide/neighbour.hpp"
#include "node/decide/repair.hpp"
#include "node/decide/synchronous_names.hpp"
#include "node/decide/vip_decision.hpp"
#include "observed.hpp"

using namespace pgmahout;
using decide::CrashAction;
using decide::NamesAction;
using decide::RepairAction;
using decide::VitalAction;
using model::ServiceState;

namespace {

decide::CrashQuestion crashed_primary() {
  return {.service = ServiceState::failed, .was_primary = true};
}

decide::RepairAction mended(std::vector<model::NodeState> nodes, int self,
                            std::int64_t not_streaming_ms = 0, bool fenced = false) {
  return decide::decide_repair({.seen = {std::move(nodes)},
                                .self = self,
                                .fenced = fenced,
                                .not_streaming_ms = not_streaming_ms})
      .action;
}

NamesAction names_of_a_standby(bool set, model::Synchronous synchronous) {
  return decide::decide_names({.replication = {.synchronous = synchronous},
                               .leads = false,
                               .set = set,
                               .empty = !set,
                               .streaming = 0});
}

NamesAction names(int streaming, bool set, model::StandbysLost lost = model::StandbysLost::block,
                  std::int64_t short_ms = 60000) {
  return decide::decide_names({.replication = {.confirmations = 2, .standbys_lost = lost},
                               .set = set,
                               .empty = !set,
                               .streaming = streaming,
                               .short_of_standbys_ms = short_ms});
}

}  // namespace

TEST_CASE("a crashed server is restarted, a stopped one is not") {
  auto crash = crashed_primary();
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.service = ServiceState::stopped;
  CHECK(decide::decide_crash(crash).action == CrashAction::leave);
  crash.isolated = true;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.fenced = true;
  CHECK(decide::decide_crash(crash).action == CrashAction::leave);
}

TEST_CASE("a crashed primary is left to a failover, and restarted if none happens") {
  auto crash = crashed_primary();
  crash.restart = model::Restart::never;
  CHECK(decide::decide_crash(crash).action == CrashAction::hand_over);
  crash.handed_over = true;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.handed_over = false;
  crash.was_primary = false;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
}

TEST_CASE("the quicker of restart and failover is chosen if it loses nothing") {
  auto crash = crashed_primary();
  crash.restart = model::Restart::quickest;
  crash.replaceable = true;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.restart_ms = 3000;
  CHECK(decide::decide_crash(crash).action == CrashAction::hand_over);
  crash.replaceable = false;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.replaceable = true;
  crash.restart = model::Restart::first;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.restart = model::Restart::quickest;
  crash.was_primary = false;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
}

TEST_CASE(
    "a crashed primary with a full disk is left to a failover, and restarted if none happens") {
  auto crash = crashed_primary();
  crash.has_room = false;
  CHECK(decide::decide_crash(crash).action == CrashAction::hand_over);
  crash.handed_over = true;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
  crash.handed_over = crash.was_primary = false;
  CHECK(decide::decide_crash(crash).action == CrashAction::start);
}

TEST_CASE("with enough standbys the watchdog's quorum is not needed") {
  const model::Replication proven{.confirmations = 1};
  CHECK(decide::standbys_suffice({.standbys_heard = 1, .other_nodes = 2}, proven));
  CHECK_FALSE(decide::standbys_suffice({.standbys_heard = 0, .other_nodes = 2}, proven));
  const model::Replication preferred{.confirmations = 1,
                                     .durability = model::Durability::preferred};
  CHECK_FALSE(decide::standbys_suffice({.standbys_heard = 1, .other_nodes = 2}, preferred));
  CHECK(decide::standbys_suffice({.standbys_heard = 2, .other_nodes = 2}, preferred));
  CHECK_FALSE(decide::may_be_replaced({.other_nodes = 0}, preferred));
}

TEST_CASE("an isolated primary is fenced, a hung one is stopped, a standby neither") {
  const decide::GuardLimits patience{.silence_ms = 3000, .isolation_ms = 500};
  const auto action = [&](std::int64_t silent, std::int64_t isolated, bool primary = true) {
    return decide::decide_vital(
               {.silent_ms = silent, .isolated_ms = isolated, .was_primary = primary}, patience)
        .action;
  };
  CHECK(action(0, 0) == VitalAction::nothing);
  CHECK(action(0, 500) == VitalAction::nothing);
  CHECK(action(0, 501) == VitalAction::fence);
  CHECK(action(3001, 0) == VitalAction::end);
  CHECK(action(3001, 501) == VitalAction::fence);
  CHECK(action(9000, 9000, false) == VitalAction::nothing);
}

TEST_CASE("an unreachable primary that writes WAL is not ended") {
  const auto action = [](std::int64_t wal_still_ms) {
    return decide::decide_vital({.silent_ms = 600000,
                                 .was_primary = true,
                                 .may_serve = true,
                                 .wal_still_ms = wal_still_ms},
                                {.silence_ms = 3000, .isolation_ms = 500})
        .action;
  };
  CHECK(action(19999) == VitalAction::nothing);
  CHECK(action(20000) == VitalAction::end);
}

TEST_CASE("a primary that no standby has found yet is given time, unless it commits alone") {
  const decide::GuardLimits patience{.isolation_ms = 500, .to_be_found_ms = 15500};
  const auto action = [&](std::int64_t isolated, bool found) {
    return decide::decide_vital({.isolated_ms = isolated, .was_primary = true, .found = found},
                                patience)
        .action;
  };
  CHECK(action(15500, false) == VitalAction::nothing);
  CHECK(action(15501, false) == VitalAction::fence);
  CHECK(action(501, true) == VitalAction::fence);
}

TEST_CASE("a failover is against a primary only while it holds a frozen standby of that primary") {
  const auto against_n0 = [](bool frozen, bool in_turn, const char* followed) {
    auto standby = observed::standby(1, 900);
    standby.server->frozen = frozen;
    standby.server->in_turn = in_turn;
    standby.server->followed = followed;
    return decide::failover_against("n0", {{observed::silent(0), standby, observed::silent(2)}});
  };
  CHECK(against_n0(true, true, "n0") == "a failover has stopped WAL receipt on its standby n1");
  CHECK(against_n0(true, false, "n0").empty());
  CHECK(against_n0(false, true, "n0").empty());
  // The failover that has just promoted n0 still holds the other standby.
  CHECK(against_n0(true, true, "n2").empty());
}

TEST_CASE("a standby that followed another one belongs to the primary of its timeline") {
  auto standby = observed::standby(2, 900);
  standby.server->frozen = standby.server->in_turn = true;
  standby.server->followed = "n1";
  auto primary = observed::primary(0);
  const auto against_n0 = [&] {
    return decide::failover_against("n0", {{primary, observed::silent(1), standby}});
  };
  CHECK(against_n0() == "a failover has stopped WAL receipt on its standby n2");
  // This failover has replaced n1 by n0.
  ++primary.server->timeline.number;
  CHECK(against_n0().empty());
}

TEST_CASE("a node needs no repair when it is the primary or streams from it") {
  using namespace observed;
  CHECK(mended({primary(0), hearing(1, 900, 0, 10), silent(2)}, 0) == RepairAction::lead);
  CHECK(mended({primary(0), hearing(1, 900, 0, 10), silent(2)}, 1) == RepairAction::follow);
}

TEST_CASE("a standby astray gets time, then it rejoins") {
  using namespace observed;
  const std::vector<model::NodeState> seen{primary(0), standby(1, 900), hearing(2, 900, 1, 5)};
  CHECK(mended(seen, 1, 4999) == RepairAction::nothing);
  CHECK(mended(seen, 1, 5000) == RepairAction::rejoin);
  CHECK(mended(seen, 2, 5000) == RepairAction::rejoin);
  auto promoting = seen;
  promoting[1].server->promoting = true;
  CHECK(mended(promoting, 1, 60000) == RepairAction::nothing);
  auto held = seen;
  held[1].server->frozen = true;
  CHECK(mended(held, 1, 60000) == RepairAction::rejoin);
  held[1].server->in_turn = true;
  CHECK(mended(held, 1, 60000) == RepairAction::nothing);
}

TEST_CASE("a replaced primary that still runs is fenced at once") {
  using namespace observed;
  std::vector<model::NodeState> seen{primary(0), primary(1, history(2, {{1, 900}})), silent(2)};
  CHECK(mended(seen, 0) == RepairAction::fence);
  CHECK(mended(seen, 1) == RepairAction::lead);
  seen[1].server->system_identifier = *model::parse_system_identifier("7");
  CHECK(mended(seen, 0) == RepairAction::nothing);
}

TEST_CASE("two primaries on one timeline are left to a person") {
  using namespace observed;
  CHECK(mended({primary(0), primary(1), silent(2)}, 0) == RepairAction::nothing);
}

TEST_CASE("a stopped server is brought back only when it is fenced and there is a primary") {
  using namespace observed;
  CHECK(mended({silent(0), primary(1), silent(2)}, 0, 60000, true) == RepairAction::rejoin);
  CHECK(mended({silent(0), primary(1), silent(2)}, 0, 60000, false) == RepairAction::nothing);
  CHECK(mended({silent(0), standby(1, 900), silent(2)}, 0, 60000, true) == RepairAction::nothing);
}

TEST_CASE(
    "a standby gets the synchronous names at once, so a promotion by hand cannot commit alone") {
  using model::Synchronous;
  CHECK(names_of_a_standby(false, Synchronous::quorum) == NamesAction::set);
  CHECK(names_of_a_standby(true, Synchronous::quorum) == NamesAction::keep);
  CHECK(names_of_a_standby(false, Synchronous::off) == NamesAction::keep);
  CHECK(names_of_a_standby(true, Synchronous::off) == NamesAction::clear);
}

TEST_CASE("names are set when enough standbys stream, and stay") {
  CHECK(names(1, false) == NamesAction::keep);
  CHECK(names(2, false) == NamesAction::set);
  CHECK(names(2, true) == NamesAction::keep);
  CHECK(names(0, true) == NamesAction::keep);
}

TEST_CASE(
    "synchronous names are dropped only if the policy allows it, and not for a short absence") {
  using model::StandbysLost;
  CHECK(names(1, true, StandbysLost::degrade, 10001) == NamesAction::clear);
  CHECK(names(1, true, StandbysLost::degrade, 10000) == NamesAction::keep);
  CHECK(names(1, false, StandbysLost::degrade) == NamesAction::keep);
  CHECK(names(2, false, StandbysLost::degrade) == NamesAction::set);
}

TEST_CASE("asynchronous replication has no names, also where some are left") {
  decide::NamesQuestion question{.replication = {.synchronous = model::Synchronous::off},
                                 .streaming = 2};
  CHECK(decide::decide_names(question) == NamesAction::keep);
  question.empty = false;
  CHECK(decide::decide_names(question) == NamesAction::clear);
}

TEST_CASE("the failover of the only silent node is tried again") {
  using namespace observed;
  const auto call =
      decide::failover_to_retry({.seen = {{silent(0), standby(1, 9), standby(2, 9)}}, .self = 1});
  REQUIRE(call.has_value());
  CHECK(call->node_id == 0);
  CHECK(call->new_main_id == 1);
  CHECK(call->old_primary_id == 0);
}

TEST_CASE("among several silent nodes the followed one counts as lost, or else this node") {
  using namespace observed;
  model::Observation seen{{silent(0), standby(1, 9), silent(2)}};
  seen.nodes[1].server->follows = "n2";
  CHECK(decide::failover_to_retry({.seen = seen, .self = 1})->node_id == 2);
  CHECK(decide::failover_to_retry({.seen = seen, .self = 0})->node_id == 2);
  seen.nodes[1].server->follows = "n1";
  CHECK(decide::failover_to_retry({.seen = seen, .self = 0})->node_id == 0);
  CHECK_FALSE(decide::failover_to_retry({.seen = seen, .self = 1}).has_value());
}

TEST_CASE("among several silent nodes the one whose standby was left frozen counts as lost") {
  using namespace observed;
  model::Observation seen{{silent(0), standby(1, 9), silent(2)}};
  seen.nodes[1].server->frozen = true;
  seen.nodes[1].server->followed = "n2";
  CHECK(decide::failover_to_retry({.seen = seen, .self = 1})->node_id == 2);
  CHECK(decide::failover_to_retry({.seen = seen, .self = 0})->node_id == 2);
}

TEST_CASE("nothing is tried again beside a primary, or without a standby") {
  using namespace observed;
  CHECK_FALSE(decide::failover_to_retry({.seen = {{silent(0), primary(1)}}}).has_value());
  CHECK_FALSE(decide::failover_to_retry({.seen = {{silent(0)}}}).has_value());
}

TEST_CASE("a virtual IP is left behind where no watchdog leads, and where none runs") {
  using decide::vip_was_left_behind;
  CHECK_FALSE(vip_was_left_behind({.here = false, .pgpool_runs = false}));
  CHECK(vip_was_left_behind({.here = true, .pgpool_runs = false}));
  CHECK(vip_was_left_behind({.here = true, .pgpool_runs = true, .leads = false}));
  CHECK_FALSE(vip_was_left_behind({.here = true, .pgpool_runs = true, .leads = true}));
  // In the middle of a failover it does not say.
  CHECK_FALSE(vip_was_left_behind({.here = true, .pgpool_runs = true}));
}

TEST_CASE("an early holder of the virtual IP keeps it for the length of an election") {
  using decide::vip_is_taken_away;
  const decide::VipQuestion held{.here = true, .pgpool_runs = true, .leads = false, .ms = 10000};
  CHECK(vip_is_taken_away(held));
  auto elects = held;
  elects.is_led = false;
  CHECK_FALSE(vip_is_taken_away(elects));
  elects.pgpool_runs = false;
  CHECK(vip_is_taken_away(elects));
  elects.pgpool_runs = true;
  elects.ms = 60000;
  CHECK(vip_is_taken_away(elects));
}

TEST_CASE("the next to lead is the first of a majority") {
  std::vector<decide::Candidate> nodes{{0, 128, true}, {1, 127}, {2, 126}};
  CHECK_FALSE(decide::will_lead(0, nodes));
  CHECK(decide::will_lead(1, nodes));
  CHECK_FALSE(decide::will_lead(2, nodes));
  nodes[1].gone = true;
  CHECK_FALSE(decide::will_lead(2, nodes));
  nodes[0].gone = false;
  nodes[0].priority = 126;
  CHECK_FALSE(decide::will_lead(2, nodes));
}

TEST_CASE(
    "a silent host is checked again, then given up; a host that never answered is not judged") {
  using decide::neighbour_step;
  using Word = decide::NeighbourStep;
  CHECK(neighbour_step({.heard = true, .silent_ms = 1999}, 2000) == Word::none);
  CHECK(neighbour_step({.heard = true, .silent_ms = 2000}, 2000) == Word::make_sure);
  CHECK(neighbour_step({.heard = false, .silent_ms = 9999}, 2000) == Word::none);
  CHECK(neighbour_step({.heard = true, .silent_ms = 9999, .reported_lost = true}, 2000) ==
        Word::none);
  CHECK(neighbour_step({.heard = true, .silent_ms = 0, .reported_lost = true}, 2000) ==
        Word::found);
  CHECK(neighbour_step({.heard = false, .silent_ms = 9999, .reported_lost = true}, 2000) ==
        Word::none);
}

TEST_CASE(
    "confirmed commits are not undone for a promotion by hand before all nodes have answered") {
  const auto decided = [](bool elected, model::Durability durability, const std::string& dark) {
    auto leader = observed::primary(1, observed::history(2, {{1, 0x500}}));
    leader.server->elected = elected;
    return decide::decide_repair({.seen = {{observed::silent(0), leader, observed::silent(2)}},
                                  .replication = {.durability = durability},
                                  .self = 0,
                                  .fenced = true,
                                  .unheard = dark})
        .action;
  };
  const auto required = model::Durability::required;
  CHECK(decided(false, required, "n2") == RepairAction::nothing);
  CHECK(decided(true, required, "n2") == RepairAction::rejoin);
  CHECK(decided(false, model::Durability::preferred, "n2") == RepairAction::rejoin);
  CHECK(decided(false, required, "") == RepairAction::rejoin);
}

TEST_CASE("a node that was fenced by hand is not brought back") {
  const auto decided = [](bool held) {
    return decide::decide_repair(
               {.seen = {{observed::silent(0), observed::primary(1), observed::standby(2, 0x6000)}},
                .self = 0,
                .fenced = true,
                .held = held})
        .action;
  };
  CHECK(decided(false) == RepairAction::rejoin);
  CHECK(decided(true) == RepairAction::nothing);
}

TEST_CASE("a primary that bypassed the gate is restarted once no operation is running") {
  const auto decided = [](bool led, bool frozen, std::int64_t leaderless_ms, bool held = false) {
    auto self = observed::standby(0, 0x6000);
    self.server->frozen = frozen;
    return decide::decide_repair(
               {.seen = {{self, observed::standby(1, 0x6000), observed::standby(2, 0x6000)}},
                .self = 0,
                .held = held,
                .leaderless_ms = leaderless_ms,
                .led = led})
        .action;
  };
  CHECK(decided(true, true, 10000) == RepairAction::restart);
  CHECK(decided(true, true, 9000) == RepairAction::nothing);
  CHECK(decided(false, true, 10000) == RepairAction::nothing);
  CHECK(decided(true, false, 10000) == RepairAction::nothing);
  CHECK(decided(true, true, 10000, true) == RepairAction::nothing);
}

TEST_CASE(
    "a primary that only others know to be replaced is fenced where nothing else holds it up") {
  const auto decided = [](model::Synchronous synchronous, const model::TimelineHistory& on) {
    return decide::decide_repair({.seen = {{observed::primary(0), observed::standby(1, 0x6000, on),
                                            observed::silent(2)}},
                                  .replication = {.synchronous = synchronous},
                                  .self = 0})
        .action;
  };
  const auto newer = observed::history(2, {{1, 0x500}});
  CHECK(decided(model::Synchronous::off, newer) == RepairAction::fence);
  CHECK(decided(model::Synchronous::off, observed::history(1)) == RepairAction::lead);
  CHECK(decided(model::Synchronous::quorum, newer) == RepairAction::nothing);
}

TEST_CASE(
    "a server that runs outside of its service is brought back, once it is where it belongs") {
  const auto decided = [](const model::NodeState& self, std::int64_t outside_ms) {
    return decide::decide_repair({.seen = {{self, observed::standby(1, 0x6000)}},
                                  .self = 0,
                                  .outside_ms = outside_ms})
        .action;
  };
  CHECK(decided(observed::primary(0), 10000) == RepairAction::restart);
  CHECK(decided(observed::primary(0), 9000) == RepairAction::lead);
  CHECK(decided(observed::standby(0, 0x6000), 10000) == RepairAction::nothing);
}
