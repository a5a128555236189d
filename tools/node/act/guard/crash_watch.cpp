#include "node/act/guard/crash_watch.hpp"

#include <algorithm>
#include <utility>

#include "decide/failover_decision.hpp"
#include "model/json.hpp"
#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/manager.hpp"
#include "node/act/pause.hpp"
#include "node/act/records/arm_primary.hpp"

namespace pgmahout::act {

namespace {

using decide::CrashAction;

constexpr const char* kReplayRecord = "replay.json";
constexpr ports::Duration kUptimeQueryTimeout{2000};
// A machine records its own speed after its first crash.
constexpr std::uint64_t kUsualBytesPerMs = model::kUsualReplayBytesPerSecond / 1000;
// Less WAL is replayed within the normal startup time, and says nothing about speed.
constexpr std::uint64_t kMinMeasuredBytes = 64U << 20U;

std::uint64_t bytes_per_ms(const Context& context) {
  const auto text = context.store.read(kReplayRecord);
  if (!text || !*text) return kUsualBytesPerMs;
  const auto noted =
      model::field<std::uint64_t>(model::parse_json(**text), "bytes_per_ms", kUsualBytesPerMs);
  return std::max<std::uint64_t>(noted, 1);
}

// While the server runs, the only job is to notice its exit.
constexpr ports::Duration kExitWait{500};
constexpr ports::Duration kRecoveryTimeout{300000};
constexpr ports::Duration kSystemdTimeout{3000};
// Poll intervals for a stopped service and for one that is changing state.
constexpr ports::Duration kStoppedServicePoll{500};
constexpr ports::Duration kChangingServicePoll{50};
constexpr ports::Duration kLastStartRetryDelay{2000};
// The watch over the running server polls four times a second and waits a second for an answer.
constexpr ports::Duration kLastObservationLifetime{2000};
// By then the manager has replaced a detached node, or never will.
constexpr ports::Duration kReplacementWait{20000};
// The same if the node was detached to save time. A failover still running by then keeps this
// node's gate closed.
constexpr ports::Duration kQuickReplacementWait{5000};
constexpr ports::Duration kStandbyPollTimeout{1000};
// A server whose recovery takes longer than this is replaced, if that loses no data.
constexpr ports::Duration kQuickRecoveryTimeout{5000};
constexpr ports::Duration kImmediateStopTimeout{2000};

}  // namespace

bool has_room(const Context& context, const model::ControlData& control) {
  const auto free = context.server.free_bytes();
  return !free || *free >= control.wal_segment_bytes;
}

std::uint64_t bytes_to_replay(const Context& context, const model::ControlData& control) {
  const auto last =
      model::parse_wal_name(context.server.newest_wal_file(), control.wal_segment_bytes);
  if (!last) return 0;
  const auto reached = last->number * control.wal_segment_bytes;
  return reached > control.redo.bytes ? reached - control.redo.bytes : 0;
}

ports::Duration time_to_replay(const Context& context, std::uint64_t bytes) {
  return ports::Duration{static_cast<std::int64_t>(bytes / bytes_per_ms(context))};
}

void note_replay(const Context& context, std::uint64_t bytes) {
  if (bytes < kMinMeasuredBytes) return;
  const auto rows = ports::query(
      context.sql, local_superuser(context),
      {"SELECT ceil(1000 * extract(epoch FROM clock_timestamp() - pg_postmaster_start_time()))"
       "::bigint::text",
       {}},
      context.deadline.within(kUptimeQueryTimeout));
  if (!rows || rows->rows.empty()) return;
  const auto took =
      model::leading_number<std::uint64_t>(rows->rows.front().front().value_or("")).value_or(0);
  if (took == 0) return;
  const nlohmann::json record{{"bytes_per_ms", bytes / took}};
  if (const auto done = context.store.write(kReplayRecord, record.dump() + "\n"); !done)
    context.log.warn("cannot record the replay speed: {}", to_string(done.error()));
}

void CrashWatch::poll() {
  if (context_.server.postmaster()) {
    handed_over_.reset();
    ended_ = false;
    back_off_.reset();
    if (!std::exchange(ran_, true)) last_start_.reset();
    learn_last_start();
    if (!context_.server.ends_within(context_.deadline.within(kExitWait))) return;
  }
  ran_ = false;
  if (now() < next_poll_) return;
  const auto asked = question();
  if (!asked) return;
  const bool may_be_quicker_elsewhere =
      asked->was_primary && asked->restart == model::Restart::quickest && !handed_over_;
  act_on(decide::decide_crash(*asked), may_be_quicker_elsewhere);
}

// Asks systemd in advance, while the server runs, because the answer costs a process. Retries,
// since the unit may still be starting when the postmaster exists.
void CrashWatch::learn_last_start() {
  if (last_start_ || now() < next_question_of_start_) return;
  next_question_of_start_ = now() + kLastStartRetryDelay;
  const Context bounded = within(context_, kSystemdTimeout);
  last_start_ = bounded.server.last_start(bounded.deadline);
}

std::optional<decide::CrashQuestion> CrashWatch::question() {
  const Context bounded = within(context_, kSystemdTimeout);
  const auto service = bounded.server.service_state(bounded.deadline);
  const bool changing = !service || *service == model::ServiceState::running ||
                        *service == model::ServiceState::changing;
  next_poll_ = now() + (changing ? kChangingServicePoll : kStoppedServicePoll);
  if (changing) return std::nullopt;
  const auto fence = read_fence(bounded);
  if (!fence) return std::nullopt;
  if (is_noted(context_, model::kStepsDownNote)) ended_ = true;
  decide::CrashQuestion question{
      // A server that this guard stopped to have it replaced may look cleanly stopped to systemd.
      .service = ended_ ? model::ServiceState::failed : *service,
      .fenced = *fence && (*fence)->keeps_down(),
      .isolated = *fence && (*fence)->isolated,
      .released = *fence && (*fence)->released,
      .was_primary = last_observation_.get().is_primary,
      .restart = policy(),
      .has_room = true,
      .restart_ms = last_start_.value_or(ports::Duration{0}).count(),
      .handed_over = had_time_to_be_replaced()};
  // If the last observation shows it is replaceable, further queries change nothing, and clients
  // are waiting.
  question.replaceable = decide::takeover_may_be_quicker(question) && was_replaceable();
  if (!question.replaceable) add_control_data(bounded, question);
  return question;
}

// The restart time is estimated as the duration of the last start plus the time to replay WAL.
void CrashWatch::add_control_data(const Context& bounded, decide::CrashQuestion& question) {
  const auto control = bounded.server.control_data(bounded.deadline);
  to_replay_ = control ? bytes_to_replay(bounded, *control) : 0;
  question.was_primary = control && is_noted_as_primary(bounded, *control);
  question.has_room = !control || has_room(bounded, *control);
  if (question.was_primary && question.restart == model::Restart::quickest)
    question.restart_ms = time_to_restart(bounded).count();
  question.replaceable = decide::takeover_may_be_quicker(question) && is_replaceable();
}

ports::Duration CrashWatch::time_to_restart(const Context& bounded) const {
  const auto took = last_start_ ? last_start_ : bounded.server.last_start(bounded.deadline);
  return took.value_or(ports::Duration{0}) + time_to_replay(bounded, to_replay_);
}

bool CrashWatch::had_time_to_be_replaced() const {
  const bool quickly = policy() == model::Restart::quickest;
  return handed_over_ &&
         now() - *handed_over_ > (quickly ? kQuickReplacementWait : kReplacementWait);
}

model::Restart CrashWatch::policy() const {
  return is_noted(context_, model::kStepsDownNote) ? model::Restart::never
                                                   : context_.cluster.restart;
}

bool CrashWatch::may_be_replaced() const {
  const auto& replication = context_.cluster.replication;
  return replication.synchronous != model::Synchronous::off &&
         replication.durability == model::Durability::required && !is_paused(context_);
}

// Judged by the standbys' replies up to the moment the server exited.
bool CrashWatch::was_replaceable() const {
  const auto last = last_observation_.get();
  const int others = context_.cluster.confirmers_beside(context_.self.id);
  return last.is_primary && now() - last.when < kLastObservationLifetime &&
         !decide::too_few_standbys(last.standbys_heard, others, context_.cluster.replication) &&
         may_be_replaced();
}

bool CrashWatch::is_replaceable() const {
  if (!may_be_replaced()) return false;
  const auto& replication = context_.cluster.replication;
  return !decide::too_few_standbys(poll_servers(context_, kStandbyPollTimeout), context_.self.id,
                                   replication);
}

void CrashWatch::act_on(const decide::CrashDecision& decision, bool may_be_quicker_elsewhere) {
  if (decision.action == CrashAction::start) {
    context_.log.warn("{}: starting the server", decision.reason);
    start(may_be_quicker_elsewhere);
  } else if (decision.action == CrashAction::hand_over && !handed_over_) {
    context_.log.warn("{}", decision.reason);
    hand_over();
  }
}

void CrashWatch::start(bool may_be_quicker_elsewhere) {
  const auto patience = may_be_quicker_elsewhere ? kQuickRecoveryTimeout : kRecoveryTimeout;
  const Context bounded = within(context_, patience);
  const auto done =
      may_be_quicker_elsewhere ? bounded.server.start(bounded.deadline) : start_server(bounded);
  const bool runs = context_.server.postmaster().has_value();
  const Journal journal(context_, "guard");
  if (done && runs) {
    journal.note({{"started", "it had ended by itself"}});
    note_replay(context_, to_replay_);
    return;
  }
  if (!done && runs && may_be_quicker_elsewhere) {
    if (!is_replaceable()) return;
    // On a busy machine, clients write a while before systemd reports the start.
    if (poll_server(context_, context_.self, kStandbyPollTimeout).accepts_writes()) return;
    context_.log.warn("recovery takes longer than {} ms: the server will be replaced",
                      patience.count());
    journal.note({{"stopped", "it recovers for too long"}});
    // Stop it first: if this node's agent is unreachable, a failover promotes no standby beside a
    // starting server.
    const auto ended = context_.server.stop(ports::StopMode::immediate,
                                            context_.deadline.within(kImmediateStopTimeout));
    if (!ended) context_.log.warn("the server may still be running: {}", to_string(ended.error()));
    ended_ = true;
    return hand_over();
  }
  const auto pause = back_off_.failed(now());
  next_poll_ = now() + pause;
  context_.log.error("the server did not start, retrying in {} ms: {}", pause.count(),
                     done ? "it exited immediately" : to_string(done.error()));
}

void CrashWatch::hand_over() {
  handed_over_ = now();
  const auto sent = context_.manager.detach(context_, context_.self);
  if (sent) return;
  // The manager's health checks will notice, or the server is started after all.
  context_.log.error("cannot detach the node: {}", to_string(sent.error()));
  const bool is_certain = sent.error().kind != model::ErrorKind::no_answer;
  if (is_certain && policy() == model::Restart::quickest) handed_over_ = now() - kReplacementWait;
}

}  // namespace pgmahout::act
