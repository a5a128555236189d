#include "node/act/guard/server_watch.hpp"

#include <algorithm>
#include <utility>

#include "model/stack.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/fence.hpp"
#include "node/act/guard/time_travel.hpp"
#include "node/act/journal.hpp"
#include "node/act/manager.hpp"
#include "node/act/records/alone_record.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/model/heard.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kServerAnswerTimeout{1000};
constexpr ports::Duration kServerWatchInterval{250};
// HAProxy sends no clients to a new primary before this watch has seen it accepted.
constexpr ports::Duration kAcceptancePoll{20};
constexpr ports::Duration kAcceptanceWait{2000};
// While the postmaster hangs or waits for a disk.
constexpr ports::Duration kBlockedLoginInterval{1000};
// Shorter than the standby's note of its last contact stays valid (model::silence_by).
constexpr ports::Duration kStandbyWatchInterval{900};
// A standby reports its position every second (wal_receiver_status_interval).
constexpr ports::Duration kStandbyReplyLifetime{2000};
// A standby reconnects every second (wal_retrieve_retry_interval), but its host may still be
// booting.
constexpr ports::Duration kFirstStandbyGrace{15000};

constexpr ports::Duration kOvertakerTimeout{500};
// A healthy postmaster waits for a disk too, but not at two looks in a row.
constexpr ports::Duration kHeldPostmasterTime{500};

constexpr const char* kStandbyReplies =
    "SELECT application_name, reply_time::text, flush_lsn, flush_lsn > pg_current_wal_lsn()"
    "  FROM pg_stat_replication WHERE state = 'streaming'";

ports::Duration since(ports::TimePoint then, ports::TimePoint now) {
  return std::chrono::duration_cast<ports::Duration>(now - then);
}

}  // namespace

bool manager_has_quorum(const Context& context) {
  const auto view = context.manager.leadership(context);
  return view && view->quorum;
}

/// The server's answer. It has no state if the server answered with an error.
struct ServerWatch::Answer {
  std::optional<model::ServerState> state;
  std::map<std::string, std::string> replies;  ///< of its standbys
  /// It waits for no standby. The watch asks only until the primary is accepted and found.
  bool commits_alone = false;
  bool rejects = false;
  std::vector<model::Lsn> flushed;  ///< by its standbys
  bool is_overtaken = false;        ///< a standby reports more WAL than it has written
};

ServerWatch::ServerWatch(const Context& context, const settings::Timers& timers,
                         LastObservation& last_observation, HasQuorum quorum)
    : context_(context),
      last_observation_(last_observation),
      has_quorum_(std::move(quorum)),
      has_own_gate_(!model::traits_of(context.cluster).runs_server),
      sessions_(context.sql),
      between_logins_(timers.between_logins),
      patience_{.silence_ms = ports::Duration(settings::tolerated_pause(timers)).count(),
                .isolation_ms = timers.fence_after.count(),
                .to_be_found_ms = (timers.fence_after + kFirstStandbyGrace).count()},
      stop_bound_(timers.stop_bound) {
  forget();
  // If the server hangs when the guard starts, only the record can tell whether it is primary.
  const auto control =
      context.server.postmaster()
          ? context.server.control_data(context.deadline.within(kServerAnswerTimeout))
          : std::unexpected(model::Error{});
  was_primary_ = control && is_noted_as_primary(context, *control);
}

void ServerWatch::forget() {
  answered_ = safe_ = now();
  was_primary_ = is_accepted_ = receives_ = false;
  replies_.clear();
  primary_.reset();
}

void ServerWatch::run() {
  while (!context_.deadline.over()) {
    poll();
    const bool is_being_promoted =
        context_.cluster.proxy.wanted && !is_accepted_ && now() < promoted_by_;
    context_.server.rest_until_promoted(
        context_.deadline.within(is_being_promoted ? kAcceptancePoll : kServerWatchInterval));
  }
}

void ServerWatch::poll() {
  const auto postmaster = context_.server.postmaster();
  if (!postmaster) {
    is_found_ = false;
    return forget();
  }
  const bool has_signal = context_.server.has_standby_signal();
  if (std::exchange(postmaster_, *postmaster) != *postmaster || !has_signal) primary_.reset();
  if (std::exchange(had_signal_, has_signal) && !has_signal) promoted_by_ = now() + kAcceptanceWait;
  if (has_signal && is_at_rest()) return;
  const Context bounded = within(context_, kServerAnswerTimeout);
  const auto answer = ask(bounded);
  if (answer) record_answer(bounded, *answer);
  if (answer && answer->is_overtaken)
    stop_if_gone_back(context_, poll_servers(context_, kOvertakerTimeout));
  if (!was_primary_) return;
  look_for_life(answer.has_value());
  if (!decide::may_be_replaced(contact(bounded), context_.cluster.replication)) safe_ = now();
  act_on(decide::decide_vital(signs(), patience_));
}

// Without a login. While its clients may be committing, HAProxy goes on sending them there.
void ServerWatch::look_for_life(bool has_answered) {
  const auto held = held_.poll(!has_answered && context_.server.is_held(), now());
  is_silent_ = !has_answered;
  may_serve_ = held < kHeldPostmasterTime;
  if (has_answered || !may_serve_) return wal_still_.restart();
  wal_still_ms_ = wal_still_.poll(context_.server.wal_activity(), now()).count();
  if (auto last = last_observation_.get(); last.postmaster == postmaster_ && held.count() == 0) {
    last.when = now();
    last.standbys_heard = standbys_heard();
    last_observation_.set(last);
  }
}

// A streaming standby is polled less often: nothing changes until it loses its primary or is
// promoted.
bool ServerWatch::is_at_rest() const {
  return receives_ && since(answered_, now()) < kStandbyWatchInterval;
}

// An open session keeps working when the postmaster hangs, so a new login is needed. Each costs the
// server a process, so it happens only periodically, promptly when the kernel shows the postmaster
// as blocked, and at every poll while logins fail. "Starting up" and "too many clients" count as
// signs of life.
std::optional<ServerWatch::Answer> ServerWatch::ask(const Context& bounded) {
  Answer answer;
  const auto pause = context_.server.is_held() ? kBlockedLoginInterval : between_logins_;
  if (since(last_login_, now()) >= pause) {
    sessions_.end();
    last_login_ = now();
  }
  const auto session = sessions_.connect(local_superuser(bounded), bounded.deadline);
  const auto unless_silent = [&](const model::Error& error) {
    answer.rejects = observe::rejects(error);
    return error.kind == model::ErrorKind::no_answer ? std::nullopt : std::optional(answer);
  };
  if (!session) return unless_silent(session.error());
  const auto state = ask_state(**session, bounded.deadline);
  if (!state) return unless_silent(state.error());
  if (state->in_recovery) return Answer{.state = *state, .replies = {}};
  const auto rows = (*session)->run({.text = kStandbyReplies}, bounded.deadline);
  if (!rows) return unless_silent(rows.error());
  if (!is_accepted_ || !is_found_) {
    const auto names = (*session)->run({"SHOW synchronous_standby_names", {}}, bounded.deadline);
    if (!names) return unless_silent(names.error());
    answer.commits_alone = names->rows.at(0).at(0).value_or("").empty();
  }
  answer.state = *state;
  for (const auto& cells : rows->rows) {
    observe::RowReader row(cells);
    const std::string name = row.text();
    answer.replies[name] = row.text();
    const auto flushed = model::parse_lsn(row.text());
    const auto* standby = context_.cluster.find(name);
    if (!flushed || standby == nullptr) continue;
    if (row.flag())
      answer.is_overtaken = true;
    else if (context_.cluster.confirms(*standby))
      answer.flushed.push_back(*flushed);
  }
  return answer;
}

// The whole state costs the server ten times as much. A primary's timeline changes only by another
// promotion, which removes standby.signal.
model::Result<model::ServerState> ServerWatch::ask_state(ports::SqlSession& session,
                                                         const ports::Deadline& deadline) const {
  if (primary_) {
    const auto rows = session.run({"SELECT pg_is_in_recovery()", {}}, deadline);
    if (!rows) return std::unexpected(rows.error());
    if (rows->rows.at(0).at(0) == "f") return *primary_;
  }
  return observe::ask_server(session, deadline);
}

void ServerWatch::record_answer(const Context& bounded, const Answer& answer) {
  answered_ = now();
  // An error changes no role, so HAProxy goes on sending clients there.
  if (auto last = last_observation_.get(); answer.rejects && last.postmaster == postmaster_) {
    last.when = answered_;
    last.standbys_heard = standbys_heard();
    last_observation_.set(last);
  }
  if (!answer.state) return;
  const auto& state = *answer.state;
  if (was_primary_ == state.in_recovery) safe_ = now();
  was_primary_ = !state.in_recovery;
  receives_ = state.in_recovery && state.receiving;
  if (!was_primary_) {
    is_accepted_ = false;
    primary_.reset();
    note_heard(state);
    replay_speed_.poll(context_, state);
    return last_observation_.set(
        {.postmaster = postmaster_,
         .behind = static_cast<std::int64_t>(state.backlog()),
         .when = answered_,
         .is_cut_off = !state.receiving || state.sender_host != state.follows_host});
  }
  record_replies(answer);
  // A primary stays accepted when it loses its standbys: its commits then wait, and so may its
  // clients.
  is_accepted_ = is_accepted_ || state.elected || answer.commits_alone ||
                 standbys_heard() >= context_.cluster.replication.confirmations;
  last_observation_.set({.postmaster = postmaster_,
                         .is_primary = true,
                         .standbys_heard = standbys_heard(),
                         .is_accepted = is_accepted_,
                         .when = answered_,
                         .confirmed = confirmed_by(answer)});
  if (!has_own_gate_) return;
  if (is_accepted_) primary_ = state;
  const auto armed = arm_primary(bounded, {state.system_identifier, state.timeline});
  if (!armed)
    context_.log.error("cannot record this node as primary: {}", to_string(armed.error()));
}

model::WalPosition ServerWatch::confirmed_by(const Answer& answer) const {
  const auto& replication = context_.cluster.replication;
  auto flushed = answer.flushed;
  if (replication.synchronous == model::Synchronous::off || replication.confirmations < 1 ||
      std::ssize(flushed) < replication.confirmations)
    return {};
  std::ranges::sort(flushed, std::greater{});
  return {answer.state->timeline,
          flushed.at(static_cast<std::size_t>(replication.confirmations) - 1)};
}

// The time never moves backwards: a clock adjustment makes the last message look older than it is.
void ServerWatch::note_heard(const model::ServerState& standby) {
  const auto uptime = context_.deadline.clock().uptime();
  if (standby.heard_ms_ago)
    heard_ = std::max(heard_, uptime - ports::Duration{*standby.heard_ms_ago});
  const model::Heard heard{.written = uptime.count(),
                           .last = heard_.count(),
                           .receiving = standby.heard_ms_ago.has_value()};
  const auto done = context_.server.leave_note(model::kHeardRecord, to_text(heard));
  if (!done) context_.log.debug("{}", to_string(done.error()));
}

void ServerWatch::record_replies(const Answer& answer) {
  is_found_ = is_found_ || answer.commits_alone || !answer.replies.empty();
  std::erase_if(replies_, [&](const auto& old) { return !answer.replies.contains(old.first); });
  for (const auto& [name, time] : answer.replies) {
    auto& reply = replies_[name];
    if (reply.time != time) reply = {time, now()};
  }
}

int ServerWatch::standbys_heard() const {
  return static_cast<int>(std::ranges::count_if(peers(context_), [&](const model::Node* node) {
    const auto reply = replies_.find(node->name);
    return context_.cluster.confirms(*node) && reply != replies_.end() &&
           since(reply->second.heard, now()) < kStandbyReplyLifetime;
  }));
}

// Asks the manager only if the standbys' replies do not suffice, because that costs a process each
// time.
decide::Contact ServerWatch::contact(const Context& bounded) const {
  decide::Contact contact{.standbys_heard = standbys_heard(),
                          .other_nodes = bounded.cluster.confirmers_beside(bounded.self.id)};
  if (decide::standbys_suffice(contact, context_.cluster.replication)) return contact;
  contact.quorum = is_survivor(context_);
  if (contact.quorum) return contact;
  const auto ask_manager = [&] {
    contact.quorum = has_quorum_(within(context_, kServerAnswerTimeout));
  };
  if (may_serve_ && is_silent_)
    context_.runner.run({ask_manager, [&] { contact.standbys_heard = standbys_that_hear_it(); }});
  else
    ask_manager();
  return contact;
}

// A silent server does not tell of its standbys' replies, so they are asked themselves.
int ServerWatch::standbys_that_hear_it() const {
  const auto answers =
      ports::at_once(context_.runner, peers(context_), [&](const model::Node* node) {
        const auto seen = poll_server(context_, *node, kServerAnswerTimeout);
        return seen.confirms && seen.streams_from(context_.self.name) && !seen.server->frozen &&
               seen.server->heard_ms_ago.value_or(kStandbyReplyLifetime.count()) <
                   kStandbyReplyLifetime.count();
      });
  return static_cast<int>(std::ranges::count(answers, true));
}

decide::VitalSigns ServerWatch::signs() const {
  return {.silent_ms = since(answered_, now()).count(),
          .isolated_ms = since(safe_, now()).count(),
          .was_primary = was_primary_,
          .found = is_found_,
          .may_serve = may_serve_,
          .wal_still_ms = wal_still_ms_};
}

void ServerWatch::act_on(const decide::VitalDecision& decision) {
  if (decision.action == decide::VitalAction::nothing) return;
  const Context bounded = within(context_, stop_bound_);
  const Journal journal(context_, "guard");
  context_.log.error("{}: stopping the server immediately", decision.reason);
  model::Result<void> done;
  if (decision.action == decide::VitalAction::end || !has_own_gate_) {
    done = bounded.server.stop(ports::StopMode::immediate, bounded.deadline);
  } else {
    const auto fenced =
        fence(bounded, {.reason = decision.reason, .operation = journal.id(), .isolated = true},
              ports::StopMode::immediate);
    if (!fenced) done = std::unexpected(fenced.error());
  }
  if (!done) context_.log.critical("the server may still be running: {}", to_string(done.error()));
  journal.note({{"stopped", decision.reason}, {"done", done.has_value()}});
}

}  // namespace pgmahout::act
