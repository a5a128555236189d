#include "node/act/witness/wal_keeper.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "model/commit_guard_names.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/journal.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/replication/conninfo.hpp"
#include "node/act/replication/slots.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/server.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act::witness {

namespace {

using decide::WitnessAction;

// Commits wait from a promotion until the witness streams, so it then takes a round at each look.
constexpr ports::Duration kLookInterval{40};
constexpr ports::Duration kRoundInterval{1000};
constexpr ports::Duration kKeeperQueryTimeout{1500};
constexpr ports::Duration kReceiverStopTimeout{2000};
// Longer than a failover, or a restart of the primary.
constexpr ports::Duration kTroubleAfter{5000};

constexpr const char* kAskSupply =
    "SELECT pg_current_wal_flush_lsn(), pg_size_bytes(current_setting('wal_segment_size')),"
    "       (SELECT min(restart_lsn) FROM pg_replication_slots"
    "         WHERE slot_name = ANY($1::name[]) AND wal_status <> 'lost'),"
    "       EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = ANY($1::name[]) AND active),"
    "       EXISTS (SELECT FROM pg_replication_slots"
    "                WHERE slot_name = ANY($1::name[]) AND wal_status = 'lost')";

std::string slots_of_successors(const Context& context, const model::Node& primary) {
  std::vector<std::string> slots;
  for (const auto& node : context.cluster.nodes)
    if (node.may_lead() && node.id != primary.id) slots.push_back(node.slot_name);
  return fmt::format("{{{}}}", fmt::join(slots, ","));
}

bool is_failing_over(const model::NodeState& node) {
  return node.server && (node.server->in_turn || node.server->promoting);
}

model::NodeState ask_with_agent(const Context& context, const model::Node& node,
                                ports::Duration patience) {
  auto state = poll_server(context, node, patience);
  if (observe::refuses_connections(state))
    state.stopped = ask_stopped_server(context, node, patience);
  return state;
}

}  // namespace

/// The primary's WAL, and the part of it that belongs on the witness.
struct WalKeeper::Supply {
  decide::StockQuestion facts;
  std::uint64_t first = 0;
  /// Until it does, the witness's older WAL may be all that leads from its data to the commits.
  bool standby_streams = false;
  bool standby_is_lost = false;  ///< the primary has dropped WAL that it needs
};

void WalKeeper::run() { poll_until_stopped(*this, context_.deadline, kLookInterval); }

void WalKeeper::poll() {
  auto stored = read_record(context_);
  const bool receiving = context_.kept_wal->is_receiving();
  const bool has_changed = (stored && stored->text != last_text_) || (was_receiving_ && !receiving);
  was_receiving_ = receiving;
  if (!has_changed && now() < next_round_) return;
  next_round_ = now() + kRoundInterval;
  if (auto words = context_.kept_wal->last_error(); !words.empty()) {
    if (words != receiver_error_) context_.log.warn("{}", words);
    receiver_error_ = std::move(words);
  }
  const auto fence = read_fence(context_);
  if (!stored) return report(std::unexpected(stored.error()));
  if (!fence) return report(std::unexpected(fence.error()));
  Own own{*stored, *fence, receiving, stock_of(context_, stored->record)};
  report(take_round(own));
  last_text_ = own.stored.text;
}

model::Result<void> WalKeeper::take_round(Own& own) {
  const auto& record = own.stored.record;
  // A receiver would go on writing to files that were removed.
  if (own.receiving && (own.fence || record.is_frozen() || !own.stock.first))
    return context_.kept_wal->stop(context_.deadline.within(kReceiverStopTimeout));
  if (own.fence && own.fence->held) return {};
  const auto seen = observe(own);
  const auto decision = decide::decide_witness({.seen = seen,
                                                .replication = context_.cluster.replication,
                                                .record = record,
                                                .end = own.stock.end,
                                                .history = own.stock.history,
                                                .is_told = own.fence && own.fence->gives_way});
  if (std::exchange(logged_reason_, decision.reason) != decision.reason)
    context_.log.info("witness: {}", decision.reason);
  if (std::ranges::any_of(seen.nodes, is_failing_over)) next_round_ = now();
  if (decision.action == WitnessAction::thaw) {
    auto thawed = record;
    thawed.barriers.erase(record.follows);
    next_round_ = now();
    return store(own, thawed);
  }
  if (decision.primary < 0) return {};
  end_trouble(context_, model::kFailoverTrouble);
  if (decision.action != WitnessAction::wait)
    return follow(own, seen.at(decision.primary), decision);
  return std::unexpected(model::Error{
      .what = "it acknowledges no commits: " + decision.reason,
      .hint = "bring the other server back; if the primary is the right one: pgmahout rejoin " +
              context_.self.name});
}

// The lost primary is asked last and only if need be, because commits would wait for its silence.
model::Observation WalKeeper::observe(const Own& own) {
  const auto& record = own.stored.record;
  const auto lost = lost_hosts(context_);
  const auto ask = [&](const model::Node& node) {
    const auto patience = lost.contains(node.id) ? kLostHostTimeout : kKeeperQueryTimeout;
    auto state = own.receiving || node.name == record.follows
                     ? poll_server(asking_, node, patience)
                     : ask_with_agent(asking_, node, patience);
    if (state.server && node.name == record.follows) note_heard(context_);
    return state;
  };
  const auto* left = record.is_frozen() ? context_.cluster.find(record.follows) : nullptr;
  model::Observation seen{
      ports::at_once(context_.runner, context_.cluster.nodes, [&](const model::Node& node) {
        return &node == left || (node.has_server() && !node.may_lead())
                   ? model::unobserved(context_.cluster, node)
                   : ask(node);
      })};
  if (left != nullptr && !seen.has_writer() && std::ranges::none_of(seen.nodes, is_failing_over))
    seen.nodes.at(static_cast<std::size_t>(left->id)) = ask(*left);
  return seen;
}

model::Result<void> WalKeeper::follow(Own& own, const model::NodeState& primary,
                                      const decide::WitnessDecision& decision) {
  const auto& record = own.stored.record;
  const auto& node = context_.cluster.at(primary.id);
  const bool goes_on = decision.action == WitnessAction::follow && record.follows == node.name &&
                       record.timeline == primary.server->timeline;
  // The next round decides by the final end of its WAL.
  if (own.receiving && !goes_on)
    return context_.kept_wal->stop(context_.deadline.within(kReceiverStopTimeout));
  auto supply = ask_supply(node);
  if (!supply) return std::unexpected(supply.error());
  if (own.receiving) {
    restart_.reset();
    receiver_error_.clear();
    return prune(own, *supply);
  }
  if (goes_on && !restart_.is_due(now()))
    next_round_ = now();
  else if (const auto& end = own.stock.end;
           decision.action == WitnessAction::follow && end &&
           (end->lsn.bytes / record.segment_bytes + 1 >= supply->first ||
            supply->standby_is_lost)) {
    if (auto done = start(own, primary, *supply); !done) return done;
  } else if (supply->standby_is_lost) {
    return std::unexpected(model::Error{
        .what = "it acknowledges no commits: its WAL would continue the data of no standby",
        .hint = "bring the standby back; until then, pgmahout go-alone lets commits go on"});
  } else {
    if (auto done = begin_anew(own, node, decision); !done) return done;
    supply = ask_supply(node);
    if (!supply) return std::unexpected(supply.error());
    if (auto done = start(own, primary, *supply); !done) return done;
  }
  if (receiver_error_.empty()) return {};
  return std::unexpected(model::Error{.what = "it cannot receive WAL: " + receiver_error_});
}

// Without its WAL the witness vouches for nothing, until start() has stored how far it must come.
model::Result<void> WalKeeper::begin_anew(Own& own, const model::Node& primary,
                                          const decide::WitnessDecision& decision) {
  std::string aside;
  if (decision.action == WitnessAction::set_aside)
    aside = fmt::format("{}/diverged/{}-witness", context_.layout.state,
                        ports::timestamp(context_.deadline.clock()));
  if (auto done = context_.kept_wal->clear(aside); !done) return done;
  if (!aside.empty() && own.stock.end) {
    context_.log.warn("{}: kept in {}", decision.reason, aside);
    Journal(context_, "guard").note({{"set_aside", aside}, {"primary", primary.name}});
  }
  own.stock = {};
  return {};
}

model::Result<void> WalKeeper::start(Own& own, const model::NodeState& primary,
                                     const Supply& supply) {
  const auto& node = context_.cluster.at(primary.id);
  const auto& end = own.stock.end;
  const auto size = supply.facts.segment_bytes;
  auto record = own.stored.record;
  if (record.cluster != primary.server->system_identifier) record.barriers.clear();
  if (record.bars(node.name, primary.server->timeline)) record.barriers.erase(node.name);
  record.cluster = primary.server->system_identifier;
  record.segment_bytes = size;
  record.follows = node.name;
  record.timeline = primary.server->timeline;
  record.due = end ? std::min(record.due, supply.facts.end) : supply.facts.end;
  const auto next =
      model::file_on(primary.server->history, end ? end->lsn.bytes / size : supply.first, size);
  // This comes first, because it may make room for the record.
  auto done = context_.kept_wal->remove_before(
      supply.standby_streams ? std::min(supply.first, next.number - 1) : 0, size);
  if (done) done = store(own, record);
  if (done) done = context_.kept_wal->resume_at(next, end ? end->timeline : next.timeline, size);
  if (done && own.fence) done = model::without_value(unfence_after(context_, own.fence->operation));
  if (done) done = make_peer_slots(within(context_, kKeeperQueryTimeout), node);
  if (!done) return done;
  restart_.failed(now());
  was_receiving_ = true;
  // A freeze stores its barrier before it stops the receiver, so one of the two sees the other.
  const auto conninfo = primary_conninfo(context_, node) +
                        " options=" + conninfo_value(model::commit_guard::kSigningOptions);
  return context_.kept_wal->receive({conninfo, context_.self.slot_name}, [&] {
    const auto fence = read_fence(context_);
    const auto text = context_.store.read(model::kWitnessRecord);
    return text && *text == own.stored.text && fence && !*fence;
  });
}

// The last complete record stays, or the witness would know no end of its WAL.
model::Result<void> WalKeeper::prune(const Own& own, const Supply& supply) const {
  if (!own.stock.end) return {};
  const auto size = supply.facts.segment_bytes;
  const auto last = (own.stock.end->lsn.bytes - 1) / size;
  const auto first =
      supply.standby_streams ? std::min(supply.first, last - std::min<std::uint64_t>(last, 1)) : 0;
  if (auto done = context_.kept_wal->remove_before(first, size); !done) return done;
  const auto& needed = supply.facts.standby_needs;
  if (!needed || needed->bytes / size >= std::max(first, own.stock.first.value_or(0))) return {};
  return std::unexpected(model::Error{.what = "it does not have all the WAL that the standby lacks",
                                      .hint = "bring the standby back"});
}

model::Result<WalKeeper::Supply> WalKeeper::ask_supply(const model::Node& primary) const {
  const auto rows = ports::query(asking_.sql, superuser_at(context_, primary),
                                 {kAskSupply, {slots_of_successors(context_, primary)}},
                                 context_.deadline.within(kKeeperQueryTimeout));
  if (!rows) return std::unexpected(rows.error());
  observe::RowReader row(rows->rows.at(0));
  const auto end = model::parse_lsn(row.text());
  if (!end) return std::unexpected(end.error());
  decide::StockQuestion facts{.end = *end,
                              .segment_bytes = static_cast<std::uint64_t>(row.number())};
  if (const auto needed = model::parse_lsn(row.text())) facts.standby_needs = *needed;
  return Supply{.facts = facts,
                .first = decide::first_to_keep(facts),
                .standby_streams = row.flag(),
                .standby_is_lost = row.flag()};
}

// Only the keeper creates the record. A freeze that came since it was read makes the change fail.
model::Result<void> WalKeeper::store(Own& own, const model::WitnessRecord& record) const {
  if (record == own.stored.record) return {};
  const std::string text = to_text(record);
  model::Result<bool> done = true;
  if (own.stored.text)
    done = context_.store.replace_if(model::kWitnessRecord, *own.stored.text, text);
  else if (const auto written = context_.store.write(model::kWitnessRecord, text); !written)
    done = std::unexpected(written.error());
  if (!done) return std::unexpected(done.error());
  if (!*done)
    return std::unexpected(model::Error{.what = "a failover has just stopped its WAL receipt"});
  own.stored = {record, text};
  return {};
}

void WalKeeper::report(const model::Result<void>& outcome) {
  const auto failing = failing_.poll(!outcome, now());
  if (outcome) return end_trouble(context_, model::kWitnessTrouble);
  context_.log.debug("{}", to_string(outcome.error()));
  if (failing >= kTroubleAfter) note_trouble(context_, model::kWitnessTrouble, outcome.error());
}

}  // namespace pgmahout::act::witness
