#include "node/act/ladder/primary_ladder.hpp"

#include "decide/failover_decision.hpp"
#include "model/logical_slots.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/entrance/doors.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/journal.hpp"
#include "node/act/ladder/left_alone.hpp"
#include "node/act/lease.hpp"
#include "node/act/manager.hpp"
#include "node/act/restart.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/lost_wal.hpp"
#include "node/observe/open_work.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"
#include "node/observe/unlogged.hpp"
#include "node/ports/http.hpp"

namespace pgmahout::act {

namespace {

using decide::PrimaryStep;

constexpr ports::Duration kLadderPollTimeout{2000};
constexpr ports::Duration kLadderStopTimeout{3000};
// Longer than the guard waits for a failover before it starts the server again.
constexpr ports::Duration kStepsDownLifetime{40000};
constexpr ports::Duration kLadderSwitchoverTimeout{150000};
// A restore may hold the lease for hours, and clients must not wait for that.
constexpr std::int64_t kLongestWaitForLeaseMs = 120000;

}  // namespace

void PrimaryLadder::poll() {
  const auto begun = now();
  decide::PrimaryQuestion question{
      .ports = watch_.latest().ports,
      .replication = context_.cluster.replication,
      .disk_hangs = !trouble_since(context_, model::kDiskTrouble).empty(),
      .disk_is_full = !trouble_since(context_, model::kFullTrouble).empty(),
      .others = context_.cluster.confirmers_beside(context_.self.id)};
  const bool is_in_question = decide::is_primary_in_question(question.ports);
  rung_.note_outcome(!is_in_question, begun);
  if (!is_in_question) leave_damage_behind(question, begun);
  // The probes know nothing of a server that has started or been promoted since they began to fail.
  const bool is_primary = is_in_question && runs_as_primary();
  const auto age = primary_.poll(is_primary ? context_.server.postmaster() : std::nullopt, begun);
  if (!is_primary || is_left_alone(context_)) {
    wal_.restart();
    open_candidate_.restart();
    return standbys_.restart();
  }
  if (question.ports.server.probe == model::Probe::absent && serves_its_socket())
    question.ports.server.probe = model::Probe::fails;
  question.ports.server.limit_to(age.count());
  question.ports.writes.limit_to(age.count());
  question.wal_still_ms = wal_.poll(context_.server.wal_activity(), begun).count();
  ask_standbys(question);
  // site.yml starts HAProxy on all nodes at about the same time. A standby's may be the first.
  question.ports.writes.limit_to(open_candidate_.poll(question.has_open_candidate, begun).count());
  const auto decision = decide::decide_primary(question);
  if (decision.step == PrimaryStep::nothing || !rung_.is_due(now())) return;
  const auto alone =
      with_lease(context_, "replaces or restarts the primary", begun, [&] { take(decision); });
  if (alone) return;
  if (question.ports.server.failing_ms >= kLongestWaitForLeaseMs) return take(decision);
  context_.log.info("{}, but {}", decision.reason, alone.error().what);
}

// After a loss of WAL it is the standbys whose data are wrong.
void PrimaryLadder::leave_damage_behind(decide::PrimaryQuestion question, ports::TimePoint begun) {
  constexpr ports::Duration kDamageLookInterval{60000};
  const auto damage = read_trouble(context_, model::kPagesTrouble).what;
  const bool is_damaged = !damage.empty() && !damage.contains("WAL") && !damage.contains("pg_wal");
  damage_.note_outcome(!is_damaged, begun);
  if (damaged_.poll(is_damaged, begun) < kDamageLookInterval) return;
  damaged_.restart();
  if (!damage_.is_due(begun) || is_left_alone(context_) || !runs_as_primary()) return;
  ask_standbys(question);
  if (!question.has_open_candidate || question.ready < question.others || !costs_nothing()) return;
  const auto successor =
      ask_server(context_, *context_.cluster.find(successor_), kLadderPollTimeout);
  if (!successor || !successor->is_sound()) return;
  std::ignore = with_lease(context_, "replaces the damaged primary", begun, [&] {
    context_.log.error("the primary must switch over: {}", damage);
    Journal(context_, "ladder").note({{"primary", "switch over"}, {"reason", damage}});
    if (const auto done = switch_over(false); !done)
      context_.log.error("it could not switch over: {}", to_string(done.error()));
    damage_.note_try(now());
  });
}

// Clients can still write, so whatever a switchover would cost is a person's to give up.
bool PrimaryLadder::costs_nothing() const {
  constexpr ports::Duration kCostsTimeout{20000};
  const Context bounded = within(context_, kCostsTimeout);
  const auto own = local_superuser(bounded);
  const auto is_none = [](const auto& lines) { return lines && lines->empty(); };
  const auto slots = ask_own_server(
      bounded, {.text = "SELECT slot_name FROM pg_replication_slots WHERE NOT temporary"});
  const auto is_of_others = [&](const std::string& name) {
    return model::is_slot_of_other_program(context_.cluster, name);
  };
  return slots && std::ranges::none_of(observe::first_column(*slots), is_of_others) &&
         is_none(observe::ask_open_work(bounded.sql, own, bounded.deadline)) &&
         is_none(observe::ask_unlogged(bounded.sql, own, bounded.deadline));
}

// Then it is not starting or stopping. PostgreSQL starts without an address that was taken, and
// never tries it again.
bool PrimaryLadder::serves_its_socket() const {
  return ask_own_server(within(context_, kLadderPollTimeout), {.text = "SELECT 1"}).has_value();
}

// By its files, because it may admit no login.
bool PrimaryLadder::runs_as_primary() const {
  if (!context_.server.postmaster()) return false;
  const auto control = context_.server.control_data(context_.deadline.within(kLadderPollTimeout));
  return control && !control->was_standby;
}

void PrimaryLadder::ask_standbys(decide::PrimaryQuestion& question) {
  const auto seen = poll_servers(context_, kLadderPollTimeout);
  const auto is_ready = ports::at_once(context_.runner, seen.nodes, [&](const auto& node) {
    if (node.id == context_.self.id || !node.confirms) return false;
    if (node.server)
      return node.is_standby() && !decide::is_part_of_failover(*node.server) &&
             node.server->follows == context_.self.name;
    return observe::is_out_of_reach(*node.silence) &&
           is_ready_by_its_guard(context_.cluster.at(node.id));
  });
  std::string mark;
  for (const auto& node : seen.nodes) {
    if (node.id == context_.self.id) continue;
    question.standby_runs |= node.may_lead && !observe::refuses_connections(node);
    if (!is_ready.at(static_cast<std::size_t>(node.id))) continue;
    ++question.ready;
    const bool is_eligible = node.may_lead && !(node.server && node.server->sorts_otherwise);
    question.has_candidate |= is_eligible && !lacks_what_it_confirmed(node, question);
    if (is_eligible && node.server && !node.server->is_shut_in &&
        (!std::exchange(question.has_open_candidate, true) || node.server->is_sound()))
      successor_ = node.name;
    mark += node.name + (node.server ? to_string(node.server->replay) : "");
  }
  question.unchanged_ms = standbys_.poll(mark, now()).count();
}

// The election cannot see that. A server whose commits only wait answers our question.
bool PrimaryLadder::lacks_what_it_confirmed(const model::NodeState& standby,
                                            const decide::PrimaryQuestion& question) const {
  return standby.server && question.ports.server.probe == model::Probe::waits &&
         observe::sends_zeros(context_.sql, local_superuser(context_), standby.server->replay,
                              context_.deadline.within(kLadderPollTimeout));
}

// Its question and its answer fit into small packets, and need no login.
bool PrimaryLadder::is_ready_by_its_guard(const model::Node& node) const {
  constexpr long kHttpYes = 200;
  if (!context_.cluster.proxy.wanted) return false;
  const auto answer = context_.http->send(
      {.url = url_at(node.address, context_.cluster.proxy.health_port, "/standby")},
      context_.deadline.within(kLadderPollTimeout));
  return answer && (node.witness || answer->status == kHttpYes);
}

// Taking the lease may have taken seconds.
void PrimaryLadder::take(const decide::PrimaryDecision& decision) {
  if (!decide::is_primary_in_question(watch_.latest().ports)) return;
  const char* name = decision.step == PrimaryStep::switch_over ? "switch over"
                     : decision.step == PrimaryStep::step_down ? "step down"
                                                               : "restart";
  context_.log.error("the primary must {}: {}", name, decision.reason);
  const Journal journal(context_, "ladder");
  journal.note({{"primary", name}, {"reason", decision.reason}});
  const auto done = decision.step == PrimaryStep::switch_over ? switch_over(true)
                    : decision.step == PrimaryStep::step_down ? step_down()
                                                              : restart_unasked(context_);
  if (!done) context_.log.error("it could not {}: {}", name, to_string(done.error()));
  rung_.note_try(now());
}

model::Result<void> PrimaryLadder::switch_over(bool end_transactions) const {
  const Context bounded = within(context_, kLadderSwitchoverTimeout);
  const auto view = context_.manager.leadership(bounded);
  if (!view) return std::unexpected(view.error());
  const auto* leader = context_.cluster.find(observe::name_at(context_.cluster, view->leader_host));
  return model::without_value(ask_agent(bounded, leader == nullptr ? context_.self : *leader,
                                        {{"operation", "switchover"},
                                         {"from", context_.self.name},
                                         {"to", successor_},
                                         {"asked_by", "pgmahout-heal on " + context_.self.name},
                                         {"end_transactions", end_transactions}}));
}

// A clean shutdown is tried first, because it spares the rewind and proves that nothing is lost.
model::Result<void> PrimaryLadder::step_down() const {
  if (auto done = note_until_deadline(within(context_, kStepsDownLifetime), model::kStepsDownNote);
      !done)
    return done;
  const auto postmaster = context_.server.postmaster();
  context_.server.ask_to_stop();
  model::Result<void> done;
  if (!context_.server.ends_within(context_.deadline.within(kLadderStopTimeout)) &&
      context_.server.postmaster() == postmaster)
    done = context_.server.stop(ports::StopMode::immediate,
                                context_.deadline.within(kLadderStopTimeout));
  context_.manager.step_aside(within(context_, 2 * kLadderPollTimeout));
  return done;
}

}  // namespace pgmahout::act
