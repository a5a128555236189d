#include "node/act/patroni/promotion.hpp"

#include <sstream>

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/failover/failover_record.hpp"
#include "node/act/failover/freeze.hpp"
#include "node/act/failover/promote.hpp"
#include "node/act/failover/silence.hpp"
#include "node/act/journal.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/patroni/line.hpp"
#include "node/act/replication/repoint.hpp"
#include "node/act/troubles.hpp"
#include "node/decide/patroni_decision.hpp"
#include "node/observe/server.hpp"
#include "settings/timers.hpp"

namespace pgmahout::act::patroni {

namespace {

constexpr const char* kPromotionRecord = "promotion.json";
constexpr const char* kLossNote = ".pgmahout-may-lose";
constexpr const char* kWishNote = ".pgmahout-named";
constexpr const char* kGaveWayNote = ".pgmahout-gave-way";
constexpr ports::Duration kGaveWayLifetime{60000};
constexpr ports::Duration kRoundTimeout{1000};
constexpr ports::Duration kReplayQuiet{250};
constexpr ports::Duration kRoundInterval{20};
constexpr ports::Duration kAgentTimeout{5000};

bool loss_is_allowed(const Context& context) {
  return context.cluster.replication.durability == model::Durability::preferred ||
         is_noted(context, kLossNote);
}

// If etcd has lost Patroni's list of synchronous standbys, any standby may have confirmed commits.
std::optional<decide::Voters> voters_of(const Context& context, const nlohmann::json& sync) {
  const auto& replication = context.cluster.replication;
  if (replication.synchronous == model::Synchronous::off) return std::nullopt;
  decide::Voters voters{.names = {model::field<std::string>(sync, "leader", "")},
                        .needed = model::field(sync, "quorum", 0) + 1};
  std::istringstream names(model::field<std::string>(sync, "sync_standby", ""));
  for (std::string name; std::getline(names, name, ',');) voters.names.push_back(name);
  if (!voters.names.front().empty()) return voters;
  for (const auto& node : context.cluster.nodes)
    if (node.may_lead()) voters.names.push_back(node.name);
  const bool always_confirmed = replication.standbys_lost == model::StandbysLost::block;
  voters.needed = context.cluster.confirmers_beside(context.self.id) + 1 -
                  (always_confirmed ? replication.confirmations : 0);
  return voters;
}

bool others_have_no_data(const Context& context) {
  return std::ranges::all_of(peers(context), [&](const model::Node* node) {
    const auto server = ask_stopped_server(context, *node, kAgentTimeout);
    return server && !server->has_data;
  });
}

class PromotionGate {
 public:
  PromotionGate(const Context& context, const settings::Timers& timers, const nlohmann::json& sync,
                std::optional<decide::Line> line, bool is_switchover)
      : context_(context),
        timers_(timers),
        voters_(voters_of(context, sync)),
        line_(std::move(line)),
        record_{.from = model::field<std::string>(sync, "leader", ""),
                .to = context.self.name,
                .why = "Patroni elected it",
                .began = now()},
        silent_(lost_hosts(context)),
        fed_(now()),
        is_switchover_(is_switchover) {}

  [[nodiscard]] model::Result<void> pass() {
    for (; !context_.deadline.over(); context_.deadline.sleep(
             now() - record_.began < timers_.promotion_wait ? kRoundInterval : kRoundTimeout)) {
      poll();
      if (is_first_start()) return {};
      const auto decision = decide_now();
      if (decision.verdict != record_.verdict) {
        context_.log.info("promotion: {}", decision.verdict.reason);
        note_trouble(context_, model::kFailoverTrouble,
                     {.what = "it may not be promoted yet: " + decision.verdict.reason});
      }
      record_.verdict = decision.verdict;
      if (!decision.better.empty()) recommend(decision.better);
      if (decision.action == decide::Promotion::give_way) break;
      if (decision.action == decide::Promotion::open && gives_way_to_sounder()) break;
      if (decision.action == decide::Promotion::open && open_line(context_, *self().server))
        return leave_record();
      repoint_standbys();
      freeze_self();
    }
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "it may not be promoted: " + record_.verdict.reason,
                                        .hint = "Patroni elects again; see pgmahout status"});
  }

 private:
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }
  [[nodiscard]] const model::NodeState& self() const { return seen_.at(context_.self.id); }

  void poll() {
    const bool is_first = seen_.nodes.empty();
    const bool moves_on = now() - kept_at_ >= kReplayQuiet;
    seen_ = poll_servers(context_, kRoundTimeout, silent_);
    if (is_first || moves_on) {
      before_ = std::exchange(kept_, seen_);
      kept_at_ = now();
    }
    if (!self().server) return;
    // A primary does not stop itself while a standby answers it, so the wait counts from the last
    // contact.
    if (self().server->receiving && !seen_.has_writer())
      fed_ = std::max(fed_, now() - ports::Duration{self().server->heard_ms_ago.value_or(0)});
    if (!is_first) return;
    if (!self().server->follows.empty()) record_.from = self().server->follows;
    Silence silence(timers_.wal_receiver_timeout);
    silence.add_observation(seen_, record_.began);
    record_.heard = silence.last_heard();
  }

  // Patroni starts even a new cluster's first server as a standby. It has no passwords yet.
  [[nodiscard]] bool is_first_start() const {
    return record_.from.empty() && others_have_no_data(context_);
  }

  [[nodiscard]] decide::PromotionDecision decide_now() const {
    const auto is_known = [](const model::NodeState& node) {
      return !node.may_lead || node.server || observe::refuses_connections(node);
    };
    return decide::decide_promotion({.seen = seen_,
                                     .before = before_,
                                     .self = context_.self.id,
                                     .voters = voters_,
                                     .may_lose = !voters_ || loss_is_allowed(context_),
                                     .all_known = std::ranges::all_of(seen_.nodes, is_known),
                                     .waited = now() - fed_ >= timers_.promotion_wait,
                                     .line = line_,
                                     .is_wish = is_switchover_ || is_noted(context_, kWishNote)});
  }

  // Repoints the other standbys to this node. Their own Patroni would do that up to two seconds
  // later, or never if it hangs. Patroni removes these lines from postgresql.auto.conf again.
  void repoint_standbys() const {
    if (seen_.has_writer()) return;
    for (const auto* node : peers(context_)) {
      const auto& server = seen_.at(node->id).server;
      if (!server || node->is_delayed() || server->follows == context_.self.name) continue;
      if (const auto done = repoint(within(context_, kRoundTimeout), *node, context_.self); !done)
        context_.log.warn("{} does not follow yet: {}", node->name, done.error().what);
    }
  }

  // If the gate gives way, Patroni points this node to the next leader.
  void freeze_self() const {
    if (seen_.has_writer() || !self().is_standby() || self().server->frozen) return;
    const auto deadline = context_.deadline.within(kRoundTimeout);
    const auto session = context_.sql.connect(local_superuser(context_), deadline);
    const auto done = session ? freeze(**session, "", deadline) : std::unexpected(session.error());
    if (!done)
      context_.log.warn("{} has not stopped WAL receipt yet: {}", context_.self.name,
                        done.error().what);
  }

  // Only once, because Patroni may not let the other one lead.
  [[nodiscard]] bool gives_way_to_sounder() {
    const auto sounder = decide::sounder_candidate(seen_, context_.self.id);
    if (sounder.empty() || is_switchover_ || is_noted(context_, kGaveWayNote) ||
        !note_until_deadline(within(context_, kGaveWayLifetime), kGaveWayNote))
      return false;
    record_.verdict.reason = sounder + " has as much WAL, and would serve sooner";
    recommend(sounder);
    return true;
  }

  // Names the better candidate. Patroni compares bare LSNs, so longer WAL on an abandoned timeline
  // would win every leader race.
  void recommend(const std::string& better) const {
    if (const auto done = write_key(context_, "failover", model::to_line({{"member", better}}));
        !done)
      context_.log.warn("{}", to_string(done.error()));
  }

  // A full disk must not stop a failover.
  [[nodiscard]] model::Result<void> leave_record() {
    repoint_standbys();
    record_.ended = now();
    // Patroni stops the old primary in order before a switchover, so all of its WAL has arrived.
    if (is_switchover_)
      record_.why = ordered_change(record_.from);
    else
      record_.verdict = for_all_commits(context_, context_.self, record_.verdict);
    auto line = to_json(record_);
    line["uptime_ms"] = context_.deadline.clock().uptime().count();
    if (const auto done = context_.store.write(kPromotionRecord, model::to_line(line)); !done)
      context_.log.error("the journal will lack this promotion: {}", done.error().what);
    return {};
  }

  const Context& context_;
  settings::Timers timers_;
  std::optional<decide::Voters> voters_;
  std::optional<decide::Line> line_;
  FailoverRecord record_;
  std::set<int> silent_;
  ports::TimePoint fed_;  ///< the old primary may have had contact with a standby until then
  bool is_switchover_;
  model::Observation seen_;
  model::Observation kept_;  ///< becomes before_ when it is old enough
  model::Observation before_;
  ports::TimePoint kept_at_;
};

}  // namespace

model::Result<void> pass_promotion_gate(const Context& context) {
  const auto timers = settings::effective_timers(context.cluster);
  if (!timers) return std::unexpected(timers.error());
  model::Result<Key> sync;
  model::Result<std::optional<decide::Line>> line;
  const auto has_read = [&] {
    return (sync = read_key(context, "sync")) && (line = read_line(context));
  };
  if (!ports::wait_until(has_read, context.deadline, kReplayQuiet))
    return std::unexpected(sync ? line.error() : sync.error());
  const auto order = model::parse_json(read_key(context, "failover").value_or(Key{}).value);
  const bool is_switchover = !model::field<std::string>(order, "leader", "").empty();
  return PromotionGate(context, *timers, model::parse_json(sync->value), *line, is_switchover)
      .pass();
}

model::Result<void> allow_loss(const Context& context) {
  return note_until_deadline(context, kLossNote);
}

model::Result<void> note_wish(const Context& context) {
  return note_until_deadline(context, kWishNote);
}

model::Result<void> record_promotion(const Context& context) {
  const auto record = context.store.read(kPromotionRecord);
  if (!record) return std::unexpected(record.error());
  if (!*record) return {};
  const auto history = settle_as_primary(context, context.self);
  if (!history) return std::unexpected(history.error());
  auto line = to_json(FailoverRecord{.history = *history});
  if (const auto left = model::parse_json(**record); left.is_object()) line.update(left);
  close_gap(context, context.self, line,
            ports::Duration{model::field<std::int64_t>(line, "uptime_ms", 0)});
  line.erase("uptime_ms");
  Journal(context, "failover").note(line);
  drop_note(context, kLossNote);
  drop_note(context, kWishNote);
  return context.store.remove(kPromotionRecord);
}

}  // namespace pgmahout::act::patroni
