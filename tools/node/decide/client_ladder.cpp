#include "node/decide/client_ladder.hpp"

#include "decide/failover_decision.hpp"

namespace pgmahout::decide {

namespace {

using model::Probe;

// Longer than Pgpool-II and the guards need to agree on a new primary.
constexpr std::int64_t kPgpoolPatienceMs = 20000;
// Longer than the earlier rungs take, and than a standby needs to find its primary again.
constexpr std::int64_t kPrimaryPatienceMs = 20000;
// A standby that has just come back, or replays, is about to confirm commits.
constexpr std::int64_t kStandbysSettledMs = 12000;

// A port that is full serves its clients, who would fill the next one too.
bool is_worse_here(const model::PortOutcome& port) {
  return port.is_closed() && port.passes_elsewhere && port.probe != Probe::declined;
}

// A node with a bad link cannot see that the others do better. If they do not, they say the same,
// and nothing moves.
bool lacks_pgpool(const model::PortOutcomes& ports) {
  const auto& pgpool = ports.pgpool;
  return is_worse_here(pgpool) || (pgpool.is_failing() && pgpool.probe != Probe::declined &&
                                   pgpool.failing_ms >= kPgpoolPatienceMs && ports.writes.passes());
}

// Under overload every port is slow, and a balancer that drops all nodes would make that worse.
bool turns_away(const model::PortOutcome& port) {
  return is_worse_here(port) ||
         (port.is_closed() && port.probe != Probe::silent && port.probe != Probe::declined);
}

// A server that is starting, out of connections or read-only by a setting is left alone. So is one
// that writes WAL while our login hangs: its clients commit.
bool is_at_fault(const PrimaryQuestion& question) {
  const auto& server = question.ports.server;
  if (question.disk_hangs) return false;
  if (server.probe == Probe::silent) return question.wal_still_ms >= kPrimaryPatienceMs;
  return server.probe == Probe::waits || server.probe == Probe::fails;
}

// Roles, their settings and locks on catalogs reach the standbys. A change of primary helps only if
// a standby admits the same login. Commits that wait have no such counterpart.
PrimaryDecision about_server(const PrimaryQuestion& question) {
  const auto& server = question.ports.server;
  const bool is_replaceable =
      question.has_candidate &&
      !too_few_standbys(question.ready, question.others, question.replication);
  // A switchover would need room for its records.
  if (question.disk_is_full && is_replaceable && question.has_open_candidate)
    return {PrimaryStep::step_down, server.reason};
  if (!is_at_fault(question)) return {};
  const bool waits = server.probe == Probe::waits;
  if (!waits && !server.passes_elsewhere && question.standby_runs) return {};
  const bool is_settled = question.unchanged_ms >= kStandbysSettledMs;
  const std::string reason = "no client has committed there for " +
                             std::to_string(server.failing_ms / 1000) + " s: " + server.reason;
  if (is_replaceable)
    return {!waits || is_settled ? PrimaryStep::step_down : PrimaryStep::nothing, reason};
  return {!waits && is_settled ? PrimaryStep::restart : PrimaryStep::nothing, reason};
}

}  // namespace

HelperStep decide_helper(const HelperQuestion& question) {
  const auto& ports = question.ports;
  if (ports.writes.is_closed() && !question.proxy_answers) return HelperStep::restart_proxy;
  if (ports.pooler.is_closed() && ports.pooler.probe != Probe::declined &&
      (ports.writes.passes() || !question.pooler_answers))
    return HelperStep::restart_pooler;
  if (is_worse_here(ports.writes) || (ports.handover.is_closed() && ports.server.passes()))
    return HelperStep::reload_proxy;
  // A Pgpool-II that does not run was stopped by a person or a playbook, or systemd restarts it.
  const auto& pgpool = ports.pgpool;
  const bool is_worth_a_try = question.tries_first && pgpool.probe == Probe::fails &&
                              ports.writes.passes() && ports.server.passes();
  if (pgpool.is_failing() && pgpool.probe != Probe::absent && pgpool.probe != Probe::declined &&
      pgpool.failing_ms >= kPgpoolPatienceMs && (pgpool.passes_elsewhere || is_worth_a_try))
    return HelperStep::restart_pgpool;
  return HelperStep::nothing;
}

// A move ends the sessions of clients, who may still commit. So it needs a node that does better.
DoorVerdict judge_door(const model::PortOutcomes& ports) {
  return {.is_worse = is_worse_here(ports.writes) || is_worse_here(ports.pooler),
          .lacks_pgpool = lacks_pgpool(ports),
          .turns_away = turns_away(ports.writes) || turns_away(ports.pooler)};
}

bool is_primary_in_question(const model::PortOutcomes& ports) {
  return ports.server.is_closed() || (ports.handover.is_closed() && ports.writes.is_closed());
}

PrimaryDecision decide_primary(const PrimaryQuestion& question) {
  const auto& ports = question.ports;
  if (ports.server.is_failing())
    return ports.server.failing_ms >= kPrimaryPatienceMs ? about_server(question)
                                                         : PrimaryDecision{};
  if (ports.handover.is_closed() && ports.handover.probe != Probe::declined &&
      ports.writes.is_failing() && !ports.writes.passes_elsewhere &&
      ports.writes.failing_ms >= kPrimaryPatienceMs && question.has_open_candidate)
    return {PrimaryStep::switch_over, "no node's port leads to it: " + ports.handover.reason};
  return {};
}

}  // namespace pgmahout::decide
