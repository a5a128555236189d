#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <sstream>

#include "controller/decide/verify/verify_situation.hpp"
#include "decide/present_primary.hpp"
#include "model/synchronous.hpp"

namespace pgmahout::decide {

namespace {

using model::ServerReport;
using model::Verdict;

constexpr std::string_view kReclone = "run pgmahout clone for that node";

Outcome judge_postgresql_answers(const Situation& situation) {
  return each_server_node(situation, [](const Answered& answered) {
    const auto& node = answered.state;
    if (!node.report.server) return failed_request(node.report.server.error());
    return node.server_settings ? Outcome{} : failed_request(node.server_settings.error());
  });
}

// A value that all nodes must share, and the node on which it was first seen.
struct Shared {
  std::string value;
  std::string from;

  Outcome compare(const std::string& node, const std::string& what, const std::string& now) {
    Outcome outcome;
    if (from.empty()) *this = {now, node};
    if (value != now) outcome.fail(what + " is " + now + ", but " + value + " on " + from);
    return outcome;
  }
};

Outcome judge_postgresql_version(const Situation& situation) {
  const int wanted = situation.cluster.postgresql.version.major_number;
  Shared shared;
  return each_server(situation, [&](const Answered& answered, const ServerReport& server) {
    Outcome outcome = shared.compare(answered.node.name, "the version", server.version);
    const auto& settings = answered.state.server_settings;
    if (settings && settings->version_number / 10000 != wanted)
      outcome.fail("PostgreSQL " + server.version + " runs, not " + std::to_string(wanted));
    if (outcome.evidence.empty()) outcome.note("PostgreSQL " + server.version);
    return outcome;
  });
}

const model::StandbyRow* row_of(const ServerReport& primary, const std::string& name) {
  const auto row = std::ranges::find(primary.standbys, name, &model::StandbyRow::name);
  return row == primary.standbys.end() ? nullptr : &*row;
}

model::Observation observation_in(const Situation& situation) {
  model::Observation seen;
  for (const model::Node& node : situation.cluster.nodes)
    seen.nodes.push_back(model::unobserved(situation.cluster, node));
  for (const Answered& answered : answered_nodes(situation))
    if (const auto& server = answered.state.report.server)
      seen.nodes.at(static_cast<std::size_t>(answered.node.id)).server = server->state;
  return seen;
}

bool has_rightful_primary(const Situation& situation) {
  return present_primary(observation_in(situation), situation.cluster.replication) != nullptr;
}

// Such a delayed standby streams again once it has replayed what it has.
bool has_backlog(const Situation& situation, const model::Node& node, const model::Node& primary) {
  const auto seen = observation_in(situation);
  return seen.at(node.id).is_held_back() || seen.at(node.id).is_on_its_way_to(seen.at(primary.id));
}

Outcome judge_one_primary(const Situation& situation) {
  Outcome outcome =
      each_server(situation, [](const Answered&, const ServerReport&) { return Outcome{}; });
  const std::vector<Answered> found = primaries(situation);
  for (const Answered& primary : found) outcome.note(primary.node.name + " is primary");
  if (found.size() > 1) outcome.fail("more than one node is out of recovery: split brain");
  if (found.size() == 1 && !has_rightful_primary(situation))
    outcome.fail("other nodes have WAL that it lacks");
  // A node that did not answer may be the primary, so "none" is known only when all answered.
  if (found.empty() && outcome.verdict != Verdict::no_answer)
    outcome.fail("every PostgreSQL that answered is in recovery: there is no primary");
  return outcome;
}

Outcome judge_system_identifier(const Situation& situation) {
  Shared shared;
  Outcome outcome =
      each_server(situation, [&](const Answered& answered, const ServerReport& server) {
        return shared.compare(answered.node.name, "the system identifier",
                              to_string(server.state.system_identifier));
      });
  if (outcome.evidence.empty()) outcome.note(shared.value + " everywhere");
  return outcome;
}

Outcome judge_timeline(const Situation& situation) {
  const std::vector<Answered> found = primaries(situation);
  if (found.size() != 1) return without_primary(situation);
  const std::uint32_t wanted = found.front().state.report.server->state.timeline.number;
  return each_server(situation, [&](const Answered& answered, const ServerReport& server) {
    Outcome outcome;
    const std::uint32_t timeline = server.state.timeline.number;
    if (answered.node.is_delayed() && timeline <= wanted)
      outcome.note("timeline " + std::to_string(timeline) + ", delayed");
    else if (server.state.in_recovery && !server.state.receiving)
      outcome.add(Verdict::skipped, "receives no WAL");
    else if (timeline != wanted)
      outcome.fail("timeline " + std::to_string(timeline) + ", the primary has " +
                   std::to_string(wanted));
    else
      outcome.note("timeline " + std::to_string(timeline));
    return outcome;
  });
}

std::vector<const model::Node*> others(const Situation& situation, const model::Node& primary) {
  std::vector<const model::Node*> found;
  for (const model::Node& node : situation.cluster.nodes)
    if (node.name != primary.name && situation.cluster.receives_wal(node)) found.push_back(&node);
  return found;
}

Outcome judge_streaming(const Situation& situation) {
  return on_primary(situation, [&](const Answered& primary, const ServerReport& server) {
    Outcome outcome;
    for (const model::Node* standby : others(situation, primary.node)) {
      const model::StandbyRow* row = row_of(server, standby->name);
      if (row == nullptr && has_backlog(situation, *standby, primary.node))
        outcome.note(standby->name + " replays with its delay, and streams after that");
      else if (row == nullptr)
        outcome.fail(standby->name + " does not stream");
      else if (row->state != "streaming")
        outcome.fail(standby->name + " is in state " + row->state + ", not streaming");
    }
    if (outcome.evidence.empty())
      outcome.note(std::to_string(others(situation, primary.node).size()) + " standbys stream");
    return outcome;
  });
}

void judge_slot(const ServerReport& primary, const model::Node& standby, Outcome& outcome) {
  const auto slot = std::ranges::find(primary.slots, standby.slot_name, &model::SlotUse::name);
  if (slot == primary.slots.end())
    return outcome.fail("slot " + standby.slot_name + " of " + standby.name + " is missing");
  if (!slot->active && !standby.is_delayed())
    outcome.fail("slot " + slot->name + " of " + standby.name + " is not in use");
  if (slot->wal_status == "lost" || slot->wal_status == "unreserved")
    outcome.fail("slot " + slot->name + " has wal_status " + slot->wal_status);
}

// An unused slot keeps WAL for ever, or until max_slot_wal_keep_size invalidates it.
void judge_orphans(const ServerReport& server, const std::vector<std::string>& wanted,
                   Outcome& outcome) {
  for (const model::SlotUse& slot : server.slots)
    if (!slot.logical && !slot.active && !slot.synced && !std::ranges::contains(wanted, slot.name))
      outcome.fail("orphan slot " + slot.name + " keeps WAL that no standby uses");
}

Outcome judge_primary_slots(const Situation& situation, const Answered& primary,
                            const ServerReport& server) {
  Outcome outcome;
  std::vector<std::string> wanted;
  for (const model::Node* standby : others(situation, primary.node)) {
    wanted.push_back(standby->slot_name);
    judge_slot(server, *standby, outcome);
  }
  judge_orphans(server, wanted, outcome);
  return outcome;
}

Outcome judge_slots(const Situation& situation) {
  Outcome outcome = on_primary(situation, [&](const Answered& primary, const ServerReport& it) {
    return judge_primary_slots(situation, primary, it);
  });
  std::vector<std::string> on_standbys;
  if (model::traits_of(situation.cluster).runs_server)
    for (const auto& node : situation.cluster.nodes) on_standbys.push_back(node.slot_name);
  outcome.merge(each_server(situation, [&](const Answered&, const ServerReport& server) {
    Outcome standby;
    if (server.state.in_recovery) judge_orphans(server, on_standbys, standby);
    return standby;
  }));
  return outcome;
}

Outcome judge_lag(const Situation& situation) {
  return on_primary(situation, [&](const Answered& primary, const ServerReport& server) {
    Outcome outcome;
    for (const model::Node* standby : others(situation, primary.node)) {
      const model::StandbyRow* row = row_of(server, standby->name);
      if (standby->is_delayed()) continue;
      const auto bytes = row == nullptr     ? std::nullopt
                         : standby->witness ? row->flush_lag_bytes
                                            : row->lag_bytes;
      if (!bytes) {
        outcome.add(Verdict::skipped, standby->name + " does not stream");
        continue;
      }
      const std::string lag = std::to_string(*bytes) + " bytes behind";
      if (*bytes > situation.limits.lag_bytes)
        outcome.fail(standby->name + " is " + lag + ", the limit is " +
                     std::to_string(situation.limits.lag_bytes));
      else
        outcome.note(standby->name + " is " + lag);
    }
    return outcome;
  });
}

// Patroni sorts the names, and quotes only those that need it.
std::set<std::string> words_of_names(std::string names) {
  std::ranges::replace_if(names, [](char c) { return std::string_view("\"(),").contains(c); }, ' ');
  std::istringstream words(names);
  return {std::istream_iterator<std::string>(words), {}};
}

Outcome judge_synchronous(const Situation& situation) {
  return on_primary(situation, [&](const Answered& primary, const ServerReport& server) {
    Outcome outcome;
    const std::string wanted = model::synchronous_names(situation.cluster, primary.node);
    const std::string& now = server.synchronous_names;
    const std::string text = "synchronous_standby_names is " + (now.empty() ? "empty" : now);
    if (words_of_names(now) != words_of_names(wanted) ||
        (now != wanted && wanted.starts_with("FIRST")))
      outcome.fail(text + ", not " + (wanted.empty() ? "empty" : wanted));
    else
      outcome.note(text);
    return outcome;
  });
}

Outcome judge_write(const Situation& situation) {
  Outcome outcome;
  const auto& write = situation.inspection.write;
  if (!write) return failed_request(write.error());
  for (const auto& [node, seen] : write->seen) {
    if (!seen)
      outcome.add(model::Verdict::skipped, node + ": " + seen.error().what);
    else if (!*seen)
      outcome.fail(node + ": has not replayed transaction " + write->transaction);
  }
  if (outcome.evidence.empty())
    outcome.note("transaction " + write->transaction + " is committed on every node");
  return outcome;
}

constexpr auto kPostgresqlChecks = std::to_array<Rule>({
    {"postgresql.answers", "PostgreSQL answers on every node",
     "read PostgreSQL's log on that node, then start its service", judge_postgresql_answers,
     InDiagnose::covered},
    {"postgresql.version", "PostgreSQL is the configured version, the same everywhere",
     "install the same packages on every node", judge_postgresql_version},
    {"postgresql.one_primary", "exactly one node is primary",
     "with two primaries, pgmahout fence the one that the others do not follow; with none, "
     "pgmahout failover",
     judge_one_primary, InDiagnose::covered},
    {"postgresql.system_identifier", "all nodes have the same system identifier", kReclone,
     judge_system_identifier, InDiagnose::covered},
    {"postgresql.timeline", "every node is on the primary's timeline", kReclone, judge_timeline,
     InDiagnose::covered},
    {"postgresql.streaming", "every other node streams from the primary",
     "read the standby's log; if WAL is missing, run pgmahout clone for it", judge_streaming,
     InDiagnose::covered},
    {"postgresql.slots", "every standby uses its own slot, and no slot is orphaned or has lost WAL",
     "drop orphans with pg_drop_replication_slot(); run pgmahout clone where one is missing",
     judge_slots, InDiagnose::covered},
    {"postgresql.lag", "no standby is further behind than --max-lag",
     "check the load and the network of that standby", judge_lag, InDiagnose::covered},
    {"postgresql.synchronous", "synchronous_standby_names matches the inventory",
     "look at postgresql.streaming first, then at the journal of pgmahout-heal on the primary",
     judge_synchronous, InDiagnose::covered},
    {"postgresql.write", "a write through the client endpoint reaches every standby",
     "look at postgresql.streaming and vip.holder first", judge_write, InDiagnose::covered},
});

}  // namespace

std::span<const Rule> postgresql_checks() { return kPostgresqlChecks; }

}  // namespace pgmahout::decide
