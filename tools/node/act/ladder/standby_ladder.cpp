#include "node/act/ladder/standby_ladder.hpp"

#include <fmt/format.h>

#include "decide/failover_decision.hpp"
#include "decide/present_primary.hpp"
#include "model/stack.hpp"
#include "model/wal_file.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/ladder/left_alone.hpp"
#include "node/act/lease.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/rejoin/rejoin.hpp"
#include "node/act/restart.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/lost_wal.hpp"
#include "node/observe/server.hpp"
#include "node/ports/local/proc_files.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act {

namespace {

using decide::OwnAnswer;
using decide::StandbyStep;

constexpr ports::Duration kOwnAnswerTimeout{2000};
constexpr ports::Duration kWellStandbyInterval{5000};
// A server that crashes at the same record streams for a moment each time.
constexpr ports::Duration kWellFor{15000};
constexpr ports::Duration kStuckFenceTimeout{60000};
constexpr ports::Duration kUselessFenceTime{15000};
// A process that only tries again is busy at one look, but not at three in a row.
constexpr ports::Duration kBusyTime{2000};
// Less than this is the log of a process that only tries again.
constexpr std::uint64_t kDiskWorkBytes = 1U << 20U;

// A person, a delay or a reader holds the replay up, within limits that they have set.
constexpr const char* kReplayIsHeldUp = R"(
  SELECT pg_is_wal_replay_paused() OR EXISTS (
    SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
       AND (wait_event_type IN ('Lock', 'BufferPin') OR wait_event = 'RecoveryApplyDelay'
            OR wait_event LIKE 'RecoveryConflict%')))";

std::string fault_in_words(const decide::StandbyQuestion& question) {
  switch (question.answer) {
    case OwnAnswer::stopped:
      return "its server does not stay up";
    case OwnAnswer::silent:
      return "its server does not answer, and makes no progress";
    case OwnAnswer::fails:
      return "its server admits no login";
    case OwnAnswer::answers:
      return "its server does not stream or replay";
    case OwnAnswer::damaged:
      break;
  }
  return "its data are damaged";
}

}  // namespace

void StandbyLadder::poll() {
  if (now() < next_poll_) return;
  const auto begun = now();
  const auto record = context_.store.read(model::kFenceRecord);
  if (!record || *record || is_left_alone(context_)) {
    if (record && *record) lift_useless_fence(**record);
    // A rejoin that tries the same start again and again fences the node for a moment each time.
    if (excused_.poll(true, begun) >= kWellStandbyInterval) progress_.restart();
    return;
  }
  excused_.restart();
  const auto answer = ask_own_server();
  if (!answer || answer == OwnAnswer::damaged) note_well();
  copies_.note_outcome(!answer, begun);
  if (!answer || (answer == OwnAnswer::damaged && !copies_.is_due(begun))) return;
  if (answer != OwnAnswer::damaged) well_.restart();
  const auto seen = poll_servers(context_, kOwnAnswerTimeout);
  const auto* primary =
      decide::present_primary(seen, context_.cluster.replication, context_.self.id);
  if (answer == OwnAnswer::silent && !seen.has_writer() && keeps_primary_waiting())
    return make_way_for_primary();
  // Only a new copy would end the delay.
  const bool may_copy = context_.cluster.rejoin == model::Rejoin::clone &&
                        !(answer == OwnAnswer::damaged && context_.self.is_delayed());
  const auto still = measure_standstill(*answer, primary == nullptr ? -1 : primary->id);
  decide::StandbyQuestion question{
      .answer = *answer,
      .still_ms = still.count(),
      .starts = starts_,
      .was_restarted = was_restarted_ || restarts_.is_spent(),
      .was_copied = rejoin::was_copied_as_stuck(context_) || copies_.is_spent(),
      .may_copy = may_copy,
      .has_primary = primary != nullptr,
      .has_source = true,
      .others_confirm = true};
  if (primary != nullptr && decide::decide_standby(question) == StandbyStep::restart)
    question.is_beyond_restart = is_beyond_restart(*primary);
  // The source is asked only if a copy is due.
  if (primary != nullptr && decide::decide_standby(question) == StandbyStep::copy)
    add_source(seen, *primary, question);
  else
    question.has_source = primary != nullptr;
  take(decide::decide_standby(question), question, begun);
}

// A standby holds the primary's lock on a shared catalog until that primary has started again. The
// primary's gate waits for an answer, which a stopped standby can give from its files.
bool StandbyLadder::keeps_primary_waiting() const {
  if (model::traits_of(context_.cluster).runs_server || !restarts_.is_due(now()) ||
      trouble_since(context_, model::kLockedTrouble).empty())
    return false;
  return std::ranges::any_of(peers_with_server(context_), [&](const model::Node* node) {
    const auto stopped = ask_stopped_server(context_, *node, 2 * kOwnAnswerTimeout);
    return stopped && stopped->has_data;
  });
}

// The guard starts the server when the note has lapsed, should this process end.
void StandbyLadder::make_way_for_primary() {
  constexpr ports::Duration kLongestWayMade{90000};
  constexpr ports::Duration kPrimarysStartPoll{500};
  const std::string reason = "its logins wait for a lock that only the primary's start can end";
  context_.log.warn("{}: it stops until then", reason);
  Journal(context_, "ladder").note({{"standby", "stop"}, {"reason", reason}});
  const Context down = within(context_, kLongestWayMade);
  auto done = note_until_deadline(down, model::kMakesWayNote);
  if (done)
    done =
        context_.server.stop(ports::StopMode::immediate, down.deadline.within(kOwnAnswerTimeout));
  if (done)
    std::ignore = ports::wait_until([&] { return poll_servers(down).has_writer(); }, down.deadline,
                                    kPrimarysStartPoll);
  drop_note(context_, model::kMakesWayNote);
  if (done) done = start_server(uninterrupted(context_, kStuckFenceTimeout));
  if (!done) context_.log.error("{}", to_string(done.error()));
  restarts_.note_try(now());
}

// An open session goes on working when no new one gets in, so a new login is made when the probes
// fail.
std::optional<OwnAnswer> StandbyLadder::ask_own_server() {
  if (watch_.latest().ports.server.is_failing()) sessions_.end();
  const auto state = observe::ask_server(sessions_, local_superuser(context_),
                                         context_.deadline.within(kOwnAnswerTimeout));
  const bool is_stuck = state && state->in_recovery && replay_is_stuck(*state);
  own_ = state ? std::optional(*state) : std::nullopt;
  if (!state) return without_answer(state.error());
  // PostgreSQL starts without an address that was taken then, and never tries it again.
  if (const auto port = watch_.latest().ports.server;
      state->in_recovery && port.probe == model::Probe::absent && port.is_closed()) {
    own_.reset();
    return OwnAnswer::fails;
  }
  if (!state->in_recovery || state->in_turn || state->promoting || state->has_backlog ||
      state->is_held_back)
    return std::nullopt;
  // A receiver that hangs does not run into its own timeout.
  const auto timeout = settings::timers_of(context_.cluster.failover_profile).wal_receiver_timeout;
  if (is_stuck || !state->receiving || state->heard_ms_ago.value_or(0) > timeout.count())
    return OwnAnswer::answers;
  return state->is_damaged ? std::optional(OwnAnswer::damaged) : std::nullopt;
}

std::optional<OwnAnswer> StandbyLadder::without_answer(const model::Error& error) const {
  const Context bounded = within(context_, kOwnAnswerTimeout);
  if (!context_.server.postmaster()) {
    const auto service = context_.server.service_state(bounded.deadline);
    if (!service || service == model::ServiceState::stopped) return std::nullopt;
    return OwnAnswer::stopped;
  }
  // The primary has a ladder of its own, and its gate.
  const auto control = context_.server.control_data(bounded.deadline);
  if (control && !control->was_standby && !ports::is_starting(error)) return std::nullopt;
  const auto probe = observe::probe_with(error);
  if (probe == model::Probe::untested || probe == model::Probe::declined) return std::nullopt;
  return probe == model::Probe::fails ? OwnAnswer::fails : OwnAnswer::silent;
}

// The last record may be incomplete, so a replay stands still only if more WAL has come meanwhile.
bool StandbyLadder::replay_is_stuck(const model::ServerState& own) {
  if (!own_ || own_->replay != own.replay || own.receive <= own.replay) stalled_at_ = own.receive;
  if (own.receive <= stalled_at_) return false;
  const auto rows = ports::query(sessions_, local_superuser(context_), {.text = kReplayIsHeldUp},
                                 context_.deadline.within(kOwnAnswerTimeout));
  return rows && rows->rows.at(0).at(0) == "f";
}

// Without a primary a standby has nothing to do. A server that admits no login replays in vain.
ports::Duration StandbyLadder::measure_standstill(OwnAnswer answer, int primary) {
  if (const auto postmaster = context_.server.postmaster();
      postmaster && std::exchange(postmaster_, *postmaster) != *postmaster) {
    ++starts_;
    newest_file_.clear();
  }
  if (answer == OwnAnswer::fails) return progress_.poll(std::to_string(postmaster_), now());
  const auto replayer = context_.server.replayer().value_or(ports::ServerProcess{});
  newest_file_ = std::max(newest_file_, ports::local::wal_file_in(replayer.title));
  const bool uses_disk =
      replayer.disk_bytes > std::exchange(disk_bytes_, replayer.disk_bytes) + kDiskWorkBytes;
  const bool disk_hangs = !trouble_since(context_, model::kDiskTrouble).empty();
  if (primary < 0) starts_ = 0;
  const bool is_busy = busy_.poll(replayer.is_busy, now()) >= kBusyTime;
  if (primary < 0 || is_busy || uses_disk || disk_hangs) progress_.restart();
  return progress_.poll(fmt::format("{} {} {} {}", primary, postmaster_, newest_file_,
                                    own_ ? to_string(own_->replay) : ""),
                        now());
}

bool StandbyLadder::is_beyond_restart(const model::NodeState& primary) const {
  if (!own_ || context_.self.is_delayed()) return false;
  return own_->is_damaged ||
         observe::sends_zeros(context_.sql, superuser_at(context_, context_.cluster.at(primary.id)),
                              own_->replay, context_.deadline.within(kOwnAnswerTimeout));
}

void StandbyLadder::add_source(const model::Observation& seen, const model::NodeState& primary,
                               decide::StandbyQuestion& question) const {
  const auto& cluster = context_.cluster;
  auto login = role_at(context_, cluster.at(primary.id), cluster.postgresql.replication_user);
  login.replication = true;
  question.has_source =
      (primary.server->elected || decide::keeps_its_standbys(primary, seen, cluster.replication)) &&
      !primary.server->is_damaged &&
      context_.sql.connect(login, context_.deadline.within(kOwnAnswerTimeout)).has_value();
  const auto confirming = std::ranges::count_if(seen.nodes, [&](const model::NodeState& node) {
    return node.id != context_.self.id && node.confirms && node.streams_from(primary.name);
  });
  question.others_confirm = cluster.replication.synchronous == model::Synchronous::off ||
                            confirming >= cluster.replication.confirmations;
}

void StandbyLadder::note_well() {
  next_poll_ = now() + kWellStandbyInterval;
  progress_.restart();
  end_trouble(context_, model::kStuckTrouble);
  const bool is_well = well_.poll(true, now()) >= kWellFor;
  restarts_.note_outcome(is_well, now());
  if (!is_well) return;
  starts_ = 0;
  was_restarted_ = false;
  rejoin::forget_copy_as_stuck(context_);
}

void StandbyLadder::take(StandbyStep step, const decide::StandbyQuestion& question,
                         ports::TimePoint looked) {
  if (step == StandbyStep::give_up) return give_up(question);
  const bool copies = step == StandbyStep::copy;
  Rung& rung = copies ? copies_ : restarts_;
  if (step == StandbyStep::wait || !rung.is_due(now())) return;
  const std::string reason = fault_in_words(question);
  const auto act = [&] {
    // A failover may have come to need this server while the lease was taken.
    const auto own = ask_server(context_, context_.self, kOwnAnswerTimeout);
    if (own && (!own->in_recovery || own->in_turn || own->promoting)) return;
    context_.log.warn("{}: it is {}", reason, copies ? "copied afresh" : "restarted");
    const Journal journal(context_, "ladder");
    journal.note({{"standby", copies ? "copy" : "restart"}, {"reason", reason}});
    const auto done = copies ? model::without_value(fence(
                                   within(context_, kStuckFenceTimeout),
                                   {.reason = reason, .operation = journal.id(), .is_stuck = true},
                                   ports::StopMode::immediate))
                             : restart_unasked(context_);
    if (!done) context_.log.error("{}", to_string(done.error()));
    rung.note_try(now());
    was_restarted_ = true;
    if (copies) starts_ = 0;
    progress_.restart();
  };
  const auto alone =
      with_lease(context_, copies ? "has its standby copied" : "restarts its standby", looked, act);
  if (!alone) context_.log.info("{}, but {}", reason, alone.error().what);
}

void StandbyLadder::give_up(const decide::StandbyQuestion& question) const {
  const std::string fatal = last_fatal(context_);
  const std::string copy = "pgmahout clone " + context_.self.name + " --replace";
  note_trouble(
      context_, model::kStuckTrouble,
      {.what = fault_in_words(question) + ", also after " +
               (rejoin::was_copied_as_stuck(context_) ? "a new copy" : "a restart") +
               (fatal.empty() ? "" : "; its log ends with " + fatal),
       .hint = question.may_copy && (question.was_copied || !question.has_source) ? "" : copy});
}

// The primary has gone before the copy began. A failover may need this standby's answer.
void StandbyLadder::lift_useless_fence(const std::string& record) {
  const auto standing = model::parse_fence(record);
  const bool is_ours = standing.is_stuck && !standing.held && !standing.needs_copy;
  const bool is_useless = is_ours && !poll_servers(context_, kOwnAnswerTimeout).has_writer();
  if (without_primary_.poll(is_useless, now()) < kUselessFenceTime) return;
  without_primary_.restart();
  const auto no_copy = clone::workplace_of(context_).lock();
  const auto control = context_.server.control_data(context_.deadline.within(kOwnAnswerTimeout));
  if (!no_copy || !control || !control->was_standby || is_noted_as_primary(context_, *control) ||
      !context_.store.remove_if(model::kFenceRecord, record).value_or(false))
    return;
  context_.log.warn("there is no primary to copy from: its server starts as it is");
  if (const auto done = context_.server.start(context_.deadline.within(kStuckFenceTimeout)); !done)
    context_.log.error("{}", to_string(done.error()));
}

}  // namespace pgmahout::act
