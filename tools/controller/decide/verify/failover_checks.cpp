#include <fmt/format.h>

#include <array>
#include <cmath>
#include <optional>
#include <tuple>

#include "controller/decide/verify/same_value.hpp"
#include "controller/decide/verify/verify_situation.hpp"

namespace pgmahout::decide {

namespace {

Outcome judge_pauses(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    if (const auto& pause = answered.state.report.pause)
      outcome.fail("automatic failover is paused " + to_string(*pause));
    return outcome;
  });
}

Outcome judge_links(const Situation& situation) {
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    if (!answered.state.links) outcome.fail(answered.state.links.error().what);
    for (const auto& link : answered.state.links.value_or(std::vector<model::Link>{}))
      if (!link.is_open())
        outcome.fail(fmt::format("it cannot {} {}: {}", link.by == "ssh" ? "control" : "query",
                                 link.to, link.obstacle));
    return outcome;
  });
}

Outcome judge_unconfirmed(const Situation& situation) {
  if (situation.cluster.replication.synchronous == model::Synchronous::off) return {};
  return each_node(situation, [](const Answered& answered) {
    Outcome outcome;
    const auto& server = answered.state.report.server;
    if (!server || server->state.in_recovery) return outcome;
    for (const auto& who : server->unconfirmed)
      outcome.add(model::Verdict::warn, "the commits of " + who + " wait for no standby");
    return outcome;
  });
}

Outcome judge_witness(const Situation& situation) {
  const auto* witness = situation.cluster.witness();
  if (witness == nullptr || !situation.cluster.keeps_wal(*witness))
    return ok_because("no witness receives WAL");
  return each_node(situation, [](const Answered& answered) {
    const auto& word = answered.state.report.server;
    Outcome outcome;
    if (!answered.node.witness) return outcome;
    if (word)
      outcome.note("its WAL ends at " + to_string(word->state.position().lsn));
    else
      outcome.fail(word.error().what);
    return outcome;
  });
}

// The worst case over all nodes: any may be the isolated primary, and any may be promoted.
struct Race {
  double end = 0;  // of the primary, in seconds after it was heard last
  std::string ends;
  double promotion = INFINITY;
  std::string promotes;
};

std::optional<double> live_seconds(const model::PgpoolState& state, const std::string& name) {
  const auto found = state.parameters.find(name);
  return found == state.parameters.end() ? std::nullopt : seconds(found->second);
}

Outcome add_to_race(const Answered& answered, const model::PgpoolState& state, Race& race) {
  Outcome outcome;
  const auto& timers = answered.state.guard_timers;
  const auto deadtime = live_seconds(state, "wd_heartbeat_deadtime");
  const auto interval = live_seconds(state, "wd_interval");
  if (!timers) outcome.fail(timers.error().what);
  if (!deadtime || !interval)
    outcome.fail("Pgpool-II does not report its wd_heartbeat_deadtime and wd_interval");
  if (outcome.verdict != model::Verdict::ok) return outcome;
  const double end =
      *deadtime + *interval + (timers->fence_after_ms + timers->stop_bound_ms) / 1000.0;
  const double promotion = timers->promotion_wait_ms / 1000.0;
  if (end > race.end) std::tie(race.end, race.ends) = std::tie(end, answered.node.name);
  if (promotion < race.promotion)
    std::tie(race.promotion, race.promotes) = std::tie(promotion, answered.node.name);
  return outcome;
}

// The same sum as settings::slowest_fence(), with the live values.
Outcome judge_timers(const Situation& situation) {
  Race race;
  Outcome outcome =
      each_pgpool(situation, [&](const Answered& answered, const model::PgpoolState& state) {
        return add_to_race(answered, state, race);
      });
  if (race.ends.empty()) return outcome;
  const double margin = static_cast<double>(situation.expectation.fence_margin_ms) / 1000;
  outcome.note(fmt::format(
      "cut off, {} has stopped after {:g} s at the slowest (wd_heartbeat_deadtime + wd_interval + "
      "fence_after + stop_bound); {} is promoted after {:g} s at the earliest (promotion_wait)",
      race.ends, race.end, race.promotes, race.promotion));
  if (race.end + margin > race.promotion + 1e-6)
    outcome.fail(
        fmt::format("with less than {:g} s between, both may accept writes at once", margin));
  return outcome;
}

constexpr auto kFailoverChecks = std::to_array<Rule>({
    {"failover.paused", "automatic failover is not paused on any node",
     "pgmahout resume, when the reason for the pause is gone", judge_pauses, InDiagnose::covered},
    {"failover.ways",
     "every node can fence, stop and start the others over SSH, and log in to their PostgreSQL",
     "pgmahout status says what to do about each; site.yml writes keys, passwords and sudoers",
     judge_links, InDiagnose::covered},
    {"failover.unconfirmed", "the commits of every role and database wait for standbys",
     "a failover may lose their last commits; if that is not meant: ALTER ROLE or ALTER DATABASE "
     "... RESET synchronous_commit",
     judge_unconfirmed, InDiagnose::covered},
    {"failover.witness", "a witness has every commit that it has acknowledged",
     "pgmahout status says why it does not", judge_witness, InDiagnose::covered,
     model::Stack::pgpool},
    {"failover.timers", "a primary that is cut off stops before a standby is promoted",
     "run site.yml, which renders matching timers and restarts the services that use others",
     judge_timers, InDiagnose::inventory_differs, model::Stack::pgpool},
});

}  // namespace

std::span<const Rule> failover_checks() { return kFailoverChecks; }

}  // namespace pgmahout::decide
