#include "node/act/rejoin/rejoin.hpp"

#include <fmt/format.h>

#include <atomic>

#include "model/stack.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/clone/workplace.hpp"
#include "node/act/configuration/start_trial.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/long_work.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/rejoin/discarded_timelines.hpp"
#include "node/act/rejoin/diverged.hpp"
#include "node/act/rejoin/missing_wal.hpp"
#include "node/act/rejoin/rejoin_state.hpp"
#include "node/act/rejoin/rewind.hpp"
#include "node/act/rejoin/rewind_lock.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/repoint.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/act/replication/wal_ahead.hpp"

namespace pgmahout::act::rejoin {

namespace {

using decide::RejoinAction;

constexpr std::chrono::hours kLongest{24};
constexpr ports::Duration kStopTimeout{60000};
constexpr ports::Duration kStartTimeout{300000};
constexpr ports::Duration kRewindEndPoll{20};
constexpr const char* kCopiedNote = ".pgmahout-copied";
// One mark for each copy since the node last streamed.
constexpr const char* kCopiesNote = ".pgmahout-copies";
// The last trial on empty data has failed.
constexpr const char* kBlockedNote = ".pgmahout-blocked";
constexpr std::size_t kMostCopies = 2;

bool undoes_something(RejoinAction action) {
  return action == RejoinAction::trim || action == RejoinAction::rewind ||
         action == RejoinAction::clone;
}

// These work in the data directory, or replace it.
bool needs_stop(RejoinAction action) {
  return action != RejoinAction::nothing && action != RejoinAction::repoint;
}

// A manager that runs the server keeps trying to start it, and may run crash recovery meanwhile.
bool may_be_started(const Context& context) {
  if (!model::traits_of(context.cluster).runs_server) return false;
  const auto state = context.server.service_state(context.deadline);
  return state != model::ServiceState::stopped && state != model::ServiceState::failed;
}

std::string in_words(const Lost& lost) {
  return fmt::format(
      "{} bytes of WAL, {} transactions", lost.bytes,
      lost.transactions ? std::to_string(*lost.transactions) : "an unknown number of");
}

nlohmann::json to_json(const Lost& lost, const Diverged& diverged) {
  nlohmann::json json{{"timeline", diverged.end.timeline.number},
                      {"from", to_string(diverged.fork.lsn)},
                      {"to", to_string(diverged.end.lsn)},
                      {"bytes", lost.bytes},
                      {"transactions", nullptr},
                      {"kept", lost.kept}};
  if (lost.transactions) json["transactions"] = *lost.transactions;
  if (diverged.acknowledged > 0) json["acknowledged"] = diverged.acknowledged;
  return json;
}

void forget_copies(const Context& context) {
  for (const char* name : {kCopiesNote, kBlockedNote})
    if (!context.server.note(name).empty()) std::ignore = context.server.leave_note(name, "");
}

// The policy "manual" waits for the user, so it does not apply to the user's own request.
model::Rejoin policy_for(const Context& context, const Request& request) {
  const auto policy = context.cluster.rejoin;
  return request.by_hand && policy == model::Rejoin::manual ? model::Rejoin::clone : policy;
}

// One rejoin: inspects, decides and acts, and inspects again when an action has changed the facts.
class Run {
 public:
  Run(const Context& context, const Request& request, const clone::Workplace& workplace);

  [[nodiscard]] model::Result<Outcome> go();
  [[nodiscard]] model::Result<bool> save_before_copy();

 private:
  [[nodiscard]] model::Result<void> retry_until_streaming();
  [[nodiscard]] model::Result<void> choose(const RejoinState& observed);
  /// True: the node is a streaming standby. False: inspect again.
  [[nodiscard]] model::Result<bool> step(const RejoinState& observed);
  /// Records what the failure revealed. Returns whether another round is worthwhile.
  [[nodiscard]] bool learns_from(const model::Error& error, const RejoinState& observed);
  [[nodiscard]] model::Result<void> perform(const RejoinState& observed);
  [[nodiscard]] model::Result<void> stop();
  [[nodiscard]] model::Result<void> keep_diverged(const RejoinState& observed);
  [[nodiscard]] model::Result<void> undo_branch(const RejoinState& observed) const;
  [[nodiscard]] model::Result<void> repoint_node(const RejoinState& observed);
  [[nodiscard]] model::Result<void> start_node(const RejoinState& observed);
  [[nodiscard]] model::Result<void> trim_node(const RejoinState& observed);
  [[nodiscard]] model::Result<void> rewind_node(const RejoinState& observed);
  [[nodiscard]] model::Result<void> check_copy_helps(const decide::RejoinFacts& facts) const;
  [[nodiscard]] model::Result<void> clone_node(const decide::RejoinFacts& facts);
  [[nodiscard]] model::Result<void> write_files() const;
  [[nodiscard]] model::Result<void> release_and_start() const;
  [[nodiscard]] model::Result<void> release() const;
  void prepare_primary() const;

  const Context& context_;
  const Request& request_;
  const clone::Workplace& workplace_;
  Context steady_;  ///< like context_, but not cancelled when the caller goes away
  Journal journal_;
  Outcome outcome_;
  bool rewind_failed_ = false;
  bool wal_is_gone_ = false;
  bool failed_after_restore_ = false;
};

Run::Run(const Context& context, const Request& request, const clone::Workplace& workplace)
    : context_(context),
      request_(request),
      workplace_(workplace),
      steady_(uninterrupted(context, kLongest)),
      journal_(context, "rejoin") {}

model::Result<Outcome> Run::go() {
  const auto there = retry_until_streaming();
  if (!there) {
    journal_.note({{"failed", there.error().what}, {"primary", request_.primary.name}});
    return std::unexpected(there.error());
  }
  if (!model::traits_of(context_.cluster).runs_server)
    if (auto slots = drop_peer_slots(steady_); !slots)
      context_.log.warn("cannot drop the slots of other nodes: {}", to_string(slots.error()));
  forget_copies(context_);
  context_.log.info("it streams from {}", request_.primary.name);
  if (outcome_.action != RejoinAction::nothing)
    journal_.note({{"rejoined", to_string(outcome_.action)},
                   {"primary", request_.primary.name},
                   {"reason", outcome_.reason}});
  return outcome_;
}

model::Result<bool> Run::save_before_copy() {
  auto observed = gather_facts(context_, request_.primary);
  if (!observed) return std::unexpected(observed.error());
  outcome_.action = RejoinAction::clone;
  if (auto kept = keep_diverged(*observed); !kept) return std::unexpected(kept.error());
  if (auto undone = undo_branch(*observed); !undone) return std::unexpected(undone.error());
  observed->facts.is_stuck = !observed->facts.gives_way;
  return decide::may_hold_only_copy(observed->facts);
}

// The server has to be stopped once, and a rewind may fail once. More rounds mean that something
// else interferes.
model::Result<void> Run::retry_until_streaming() {
  constexpr int kRounds = 5;
  for (int round = 0; round < kRounds; ++round) {
    const auto observed = gather_facts(context_, request_.primary);
    if (!observed) return std::unexpected(observed.error());
    const auto there = step(*observed);
    if (!there) return std::unexpected(there.error());
    if (*there) return {};
  }
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::incomplete,
                   .what = "something keeps starting the server",
                   .hint = "find out what: journalctl -u " + context_.layout.postgresql_service});
}

model::Result<void> Run::choose(const RejoinState& observed) {
  auto facts = observed.facts;
  facts.rewind_failed = rewind_failed_;
  facts.wal_is_gone = wal_is_gone_;
  facts.failed_after_restore = failed_after_restore_;
  facts.primary_keeps_its_standbys = request_.primary_keeps_standbys;
  facts.policy = policy_for(context_, request_);
  const auto decision = decide::decide_rejoin(facts);
  if (!decision) return std::unexpected(decision.error());
  context_.log.info("rejoin: {}: {}", to_string(decision->action), decision->reason);
  outcome_.action = decision->action;
  outcome_.reason = decision->reason;
  if (observed.before) outcome_.lost = *observed.before;
  return {};
}

model::Result<bool> Run::step(const RejoinState& observed) {
  if (auto done = choose(observed); !done) return std::unexpected(done.error());
  if (needs_stop(outcome_.action) && (observed.facts.postmaster_runs || may_be_started(context_))) {
    if (auto done = stop(); !done) return std::unexpected(done.error());
    return false;
  }
  if (auto kept = keep_diverged(observed); !kept) return std::unexpected(kept.error());
  if (auto undone = undo_branch(observed); !undone) return std::unexpected(undone.error());
  const auto done = perform(observed);
  if (done) return true;
  if (!learns_from(done.error(), observed)) return std::unexpected(done.error());
  context_.log.error("{} failed: {}", to_string(outcome_.action), to_string(done.error()));
  return false;
}

bool Run::learns_from(const model::Error& error, const RejoinState& observed) {
  if (error.kind != model::ErrorKind::failed && error.kind != model::ErrorKind::incomplete)
    return false;
  const bool rewound = outcome_.action == RejoinAction::rewind;
  const bool followed =
      outcome_.action == RejoinAction::repoint || outcome_.action == RejoinAction::start;
  if (followed && observed.facts.gives_way) return !std::exchange(failed_after_restore_, true);
  bool& learned = rewound ? rewind_failed_ : wal_is_gone_;
  if (learned || (!rewound && !followed)) return false;
  wal_is_gone_ = wal_is_gone(context_, request_.primary, observed.facts);
  if (rewound) rewind_failed_ = policy_for(context_, request_) == model::Rejoin::clone;
  return learned;
}

model::Result<void> Run::perform(const RejoinState& observed) {
  switch (outcome_.action) {
    case RejoinAction::nothing:
      return release();
    case RejoinAction::repoint:
      return repoint_node(observed);
    case RejoinAction::start:
      return start_node(observed);
    case RejoinAction::trim:
      return trim_node(observed);
    case RejoinAction::rewind:
      return rewind_node(observed);
    case RejoinAction::clone:
      return clone_node(observed.facts);
    case RejoinAction::fence:
      break;
  }
  return std::unexpected(model::Error{.kind = model::ErrorKind::internal,
                                      .what = "cannot stop a server that is not running"});
}

// Fences the node, even a standby, so that nothing starts it while its files are modified. The stop
// is immediate: further writes are discarded anyway, and a shutdown checkpoint would remove WAL
// that pg_rewind needs.
model::Result<void> Run::stop() {
  Context bounded = steady_;
  bounded.deadline = steady_.deadline.within(kStopTimeout);
  return model::without_value(
      fence(bounded,
            {.reason = "it is being made a standby of " + request_.primary.name,
             .operation = journal_.id()},
            ports::StopMode::immediate));
}

model::Result<void> Run::keep_diverged(const RejoinState& observed) {
  auto [facts, diverged, before] = observed;
  if (facts.gives_way) diverged.acknowledged = 0;  // the restore's own record names that loss
  if (before || !outcome_.lost.kept.empty() || !undoes_something(outcome_.action)) return {};
  outcome_.lost = {.bytes = diverged.bytes, .transactions = diverged.transactions};
  if (diverged.bytes == 0) return {};
  // Data that a restore discards is already in the backups.
  const auto kept = facts.gives_way
                        ? model::Result<std::string>()
                        : keep(steady_, diverged, facts.history, facts.control->wal_segment_bytes);
  if (!kept) return std::unexpected(kept.error());
  outcome_.lost.kept = *kept;
  journal_.note({{"lost", to_json(outcome_.lost, diverged)}});
  if (diverged.acknowledged > 0)
    journal_.note({{"corrects", "the last failover"},
                   {"from", context_.self.name},
                   {"to", request_.primary.name},
                   {"loss", "certain"}});
  context_.log.warn("discarding changes that {} does not have: {}; kept in {}",
                    request_.primary.name, in_words(outcome_.lost),
                    kept->empty() ? "the backups" : *kept);
  return {};
}

// Runs before the rewind or clone, while this node's own timeline history is still known.
model::Result<void> Run::undo_branch(const RejoinState& observed) const {
  if (!undoes_something(outcome_.action) || !observed.facts.control) return {};
  return undo_archived(context_, observed.facts.history, observed.facts.primary.history);
}

model::Result<void> Run::repoint_node(const RejoinState& observed) {
  prepare_primary();
  if (auto done = repoint(context_, context_.self, request_.primary); !done) return done;
  if (auto done = release(); !done) return done;
  fetch_wal_to_follow(context_, request_.primary, observed.facts);
  return wait_until_streaming(context_, context_.self, request_.primary);
}

model::Result<void> Run::start_node(const RejoinState& observed) {
  prepare_primary();
  if (auto done = write_files(); !done) return done;
  fetch_wal_to_follow(context_, request_.primary, observed.facts);
  return release_and_start();
}

model::Result<void> Run::trim_node(const RejoinState& observed) {
  if (auto done = stop(); !done) return done;
  const auto& facts = observed.facts;
  if (auto done = trim(steady_, observed.diverged, facts.history, facts.control->wal_segment_bytes);
      !done)
    return done;
  return start_node(observed);
}

// Keeps an existing fence and creates one otherwise: an unfenced server could be started at any
// time.
model::Result<void> Run::rewind_node(const RejoinState& observed) {
  const auto fenced = read_fence(context_);
  if (!fenced || !*fenced)
    if (auto done = stop(); !done) return done;
  prepare_primary();
  const auto held =
      observed.facts.gives_way ? await_rewind_lock(context_, request_.primary) : nullptr;
  if (!held) return std::unexpected(held.error());
  WalAhead ahead(context_, request_.primary);
  model::Result<void> rewound;
  std::atomic<bool> has_ended = false;
  const auto work = [&] {
    rewound = rewind(steady_, request_.primary, observed, outcome_.lost);
    has_ended = true;
  };
  const auto keep_slot = [&] {
    for (; !has_ended && !context_.deadline.over(); context_.deadline.sleep(kRewindEndPoll))
      ahead.fetch();
  };
  context_.runner.run({work, keep_slot});
  if (!rewound) return rewound;
  if (auto done = remove_newer_wal(steady_, observed.facts.primary.timeline); !done) return done;
  ahead.deliver();
  return start_node(observed);
}

// These reasons for a copy rest on a server that has not worked, which may have any cause.
model::Result<void> Run::check_copy_helps(const decide::RejoinFacts& facts) const {
  if (!facts.control || !(facts.is_stuck || rewind_failed_ || failed_after_restore_)) return {};
  auto tried = unless_refused(try_start_on_empty_data(steady_));
  const bool was_blocked = !context_.server.note(kBlockedNote).empty();
  std::ignore = context_.server.leave_note(kBlockedNote, tried ? "" : "yes");
  if (tried && was_blocked && facts.is_stuck && !request_.by_hand &&
      !decide::may_hold_only_copy(facts))
    return std::unexpected(model::Error{
        .what = "what kept PostgreSQL from starting here has gone: the old data get another try"});
  if (tried) return tried;
  tried.error().what =
      "it is not copied, because PostgreSQL does not start here on new data "
      "either: " +
      tried.error().what;
  tried.error().hint = "remove that cause on " + context_.self.name;
  return tried;
}

model::Result<void> Run::clone_node(const decide::RejoinFacts& facts) {
  const std::string copies = context_.server.note(kCopiesNote);
  if (copies.size() >= kMostCopies && !request_.by_hand)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what = "it was copied twice and has not streamed since, so it is not copied again: " +
                outcome_.reason,
        .hint = "free space on its disk for the WAL, or raise pgmahout_max_slot_wal_keep_size; "
                "then: pgmahout rejoin " +
                context_.self.name});
  const bool keeps_old = decide::may_hold_only_copy(facts);
  if (auto helps = check_copy_helps(facts); !helps) {
    if (facts.is_stuck && !keeps_old && release())
      std::ignore = context_.server.start(steady_.deadline.within(kStopTimeout));
    return helps;
  }
  const clone::Request wanted{.primary = request_.primary,
                              .replace = true,
                              .keeps_old = keeps_old,
                              .spares_link = !request_.by_hand,
                              .on_progress = request_.on_progress};
  const auto copied = clone::run_locked(context_, workplace_, wanted);
  if (copied) std::ignore = context_.server.leave_note(kCopiesNote, copies + "|");
  if (copied && facts.is_stuck) std::ignore = context_.server.leave_note(kCopiedNote, "as stuck");
  if (copied) return release_and_start();
  // The old standby is intact. It may serve in part, and a failover may need its answer.
  if (facts.is_stuck && facts.control && !keeps_old && release())
    std::ignore = context_.server.start(steady_.deadline.within(kStopTimeout));
  return std::unexpected(copied.error());
}

model::Result<void> Run::write_files() const {
  return clone::write_standby_files(
      context_.cluster.postgresql.data_directory,
      {.primary_conninfo = primary_conninfo(context_, request_.primary),
       .primary_slot_name = context_.self.slot_name});
}

model::Result<void> Run::release() const {
  if (auto done = unmark_rewind(context_); !done) return done;
  if (auto done = forget_primary(context_); !done) return done;
  return unfence(context_);
}

model::Result<void> Run::release_and_start() const {
  if (auto done = release(); !done) return done;
  auto done = start_standby_of(within(steady_, kStartTimeout), request_.primary);
  if (done) done = wait_until_streaming(context_, context_.self, request_.primary);
  if (!done && done.error().kind == model::ErrorKind::failed)
    done.error().kind = model::ErrorKind::incomplete;
  return done;
}

// From here on the primary retains the WAL that this node needs. Failing to create a slot is not
// fatal yet.
void Run::prepare_primary() const {
  if (auto slots = make_peer_slots(context_, request_.primary); !slots)
    context_.log.warn("node={} slots: {}", request_.primary.name, to_string(slots.error()));
}

}  // namespace

bool was_copied_as_stuck(const Context& context) {
  return !context.server.note(kCopiedNote).empty();
}

void forget_copy_as_stuck(const Context& context) {
  forget_copies(context);
  if (was_copied_as_stuck(context)) std::ignore = context.server.leave_note(kCopiedNote, "");
}

model::Result<decide::RejoinDecision> preview(const Context& context, const Request& request) {
  if (auto free = check_not_held(context); !free) return std::unexpected(free.error());
  auto observed = gather_facts(context, request.primary);
  if (!observed) return std::unexpected(observed.error());
  observed->facts.primary_keeps_its_standbys = request.primary_keeps_standbys;
  observed->facts.policy = policy_for(context, request);
  return decide::decide_rejoin(observed->facts);
}

model::Result<clone::Outcome> copy_by_hand(const Context& context, clone::Request request) {
  const auto workplace = clone::workplace_of(context);
  const auto lock = workplace.lock();
  if (!lock) return std::unexpected(lock.error());
  const auto foreseen =
      request.replace ? clone::foresee(context, request) : decide::CloneDecision{};
  if (foreseen && (foreseen->action == decide::CloneAction::copy ||
                   foreseen->action == decide::CloneAction::stop_and_copy)) {
    const Request as_rejoin{.primary = request.primary};
    const auto is_in_doubt = Run(context, as_rejoin, workplace).save_before_copy();
    if (!is_in_doubt) context.log.warn("{}", to_string(is_in_doubt.error()));
    request.keeps_old = is_in_doubt.value_or(true);
  }
  return clone::run_locked(context, workplace, request);
}

model::Result<Outcome> run(const Context& context, const Request& request) {
  const auto workplace = clone::workplace_of(context);
  const auto lock = workplace.lock();
  if (!lock) return std::unexpected(lock.error());
  if (auto free = check_not_held(context); !free) return std::unexpected(free.error());
  return Run(context, request, workplace).go();
}

}  // namespace pgmahout::act::rejoin
