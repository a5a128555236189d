#include "decide/preconditions.hpp"

#include <algorithm>

#include "decide/status/nodes.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::Precondition;
using Names = std::vector<std::string>;

// Holds if there are no offenders. The verb has a singular and a plural form.
Precondition holds_when_empty(std::string what, const Names& offenders, const std::string& singular,
                              const std::string& plural, std::string next) {
  if (offenders.empty()) return {.what = std::move(what), .holds = true};
  return {.what = std::move(what),
          .evidence = listed(offenders, singular, plural),
          .next = std::move(next)};
}

// The nodes that the leading cluster manager has down, or in the wrong role.
Names wrongly_viewed(const Evidence& evidence, const model::BackendViews& beliefs) {
  return evidence.nodes_where([&](const Evidence&, const model::Node& node) {
    const auto found = std::ranges::find(beliefs, node.id, &model::BackendView::id);
    return found == beliefs.end() || !found->up || found->primary != (evidence.primary == &node);
  });
}

std::string or_see_status(const std::string& next) {
  return next.empty() ? "see pgmahout status" : next;
}

}  // namespace

Precondition node_answers(const Evidence& evidence, const std::string& name,
                          const model::Node* node) {
  const std::string what = name + " is a node of the cluster, and answers";
  if (node == nullptr)
    return {.what = what,
            .evidence = "the cluster has no such node",
            .next = "see pgmahout status for their names"};
  if (!evidence.is_silent(*node)) return {.what = what, .holds = true};
  return {.what = what, .evidence = name + " does not answer", .next = "is the machine up?"};
}

Precondition commits_go_on_without(const Evidence& evidence, const model::Node& node) {
  const std::string what = "commits are confirmed without " + node.name;
  const auto& replication = evidence.cluster.replication;
  const auto left = std::ranges::count_if(evidence.cluster.nodes, [&](const model::Node& other) {
    return &other != &node && evidence.primary != &other && evidence.streams(other);
  });
  const bool waits = replication.synchronous != model::Synchronous::off &&
                     replication.standbys_lost == model::StandbysLost::block;
  if (!waits || left >= replication.confirmations) return {.what = what, .holds = true};
  return {.what = what,
          .evidence = std::to_string(left) + " other standbys stream, each commit waits for " +
                      std::to_string(replication.confirmations),
          .next = "bring another standby back first; see pgmahout status"};
}

Precondition every_node_answers(const Evidence& evidence) {
  return holds_when_empty("every node answers", evidence.nodes_where(&Evidence::is_silent),
                          "does not answer", "do not answer",
                          "bring them back; to leave the primary anyway, stop PostgreSQL there, "
                          "and a failover does the rest");
}

Precondition one_primary(const Evidence& evidence) {
  const std::string what = "exactly one node is primary";
  const auto writers = evidence.nodes_where(&Evidence::accepts_writes);
  if (writers.size() == 1 && evidence.primary != nullptr) return {.what = what, .holds = true};
  if (writers.empty())
    return {.what = what, .evidence = "no node accepts writes", .next = "use pgmahout failover"};
  return {.what = what,
          .evidence = listed(writers, "accepts writes, but is a stale primary", "accept writes"),
          .next = writers.size() == 1 ? "see pgmahout status"
                                      : "pgmahout fence the one that the others do not follow"};
}

Precondition others_stream(const Evidence& evidence,
                           const std::function<bool(const model::Node&)>& is_excused) {
  const auto missing = evidence.nodes_where([&](const Evidence&, const model::Node& node) {
    return evidence.primary != &node && !evidence.streams(node) &&
           !(is_excused && is_excused(node));
  });
  return holds_when_empty("every other node streams from the primary", missing, "does not stream",
                          "do not stream", "see pgmahout status; pgmahout-heal repairs standbys");
}

Precondition candidate_is_near(const Evidence& evidence, const model::Node& candidate,
                               std::int64_t lag_bytes) {
  const std::string what = candidate.name + " is close behind and replays";
  const auto* row = evidence.row(candidate);
  const auto* server = evidence.server(candidate);
  if (server != nullptr && server->replay_paused)
    return {.what = what,
            .evidence = "its replay is paused",
            .next = "SELECT pg_wal_replay_resume() there"};
  if (row != nullptr && row->lag_bytes.value_or(lag_bytes + 1) <= lag_bytes)
    return {.what = what, .holds = true};
  return {.what = what,
          .evidence = row == nullptr
                          ? candidate.name + " is not connected to the primary"
                          : candidate.name + " is " + std::to_string(row->lag_bytes.value_or(0)) +
                                " bytes behind, " + std::to_string(lag_bytes) + " are allowed",
          .next = "wait until it has replayed; see pgmahout status --watch"};
}

Precondition nobody_is_fenced(const Evidence& evidence) {
  return holds_when_empty("no node is fenced", evidence.nodes_where(&Evidence::is_fenced),
                          "is fenced", "are fenced",
                          "pgmahout-heal makes a fenced node a standby; see pgmahout status");
}

// These services bring the old primary back.
Precondition all_are_guarded(const Evidence& evidence) {
  return holds_when_empty("pgmahout-guard and pgmahout-heal run on every node",
                          evidence.nodes_where(&Evidence::is_unguarded), "is not guarded",
                          "are not guarded", "systemctl enable --now pgmahout-guard pgmahout-heal");
}

Precondition leader_has_quorum(const Evidence& evidence) {
  const auto* report = evidence.leader == nullptr ? nullptr : evidence.report(*evidence.leader);
  const auto manager = model::traits_of(evidence.cluster).manager;
  const bool leads = report != nullptr && report->watchdog && report->watchdog->leader;
  if (leads && report->watchdog->quorum)
    return {.what = "a " + manager + " leads, with a quorum", .holds = true};
  return {.what = "a " + manager + " leads, with a quorum",
          .evidence = leads ? "the leader has no quorum" : "no node says that it leads",
          .next = "start " + manager + " on enough nodes; see pgmahout status"};
}

Precondition manager_agrees(const Evidence& evidence) {
  const auto stack = model::traits_of(evidence.cluster);
  const std::string what = stack.manager + " knows the role of every node";
  const auto* beliefs = leading_beliefs(evidence);
  if (beliefs == nullptr)
    return {.what = what,
            .evidence = "the leading " + stack.manager + " does not report its view of the nodes",
            .next = "systemctl status " + stack.failover_log + " on the leading node"};
  return holds_when_empty(
      what, wrongly_viewed(evidence, *beliefs), "is marked as down or in the wrong role",
      "are marked as down or in the wrong role", "the guards correct it within seconds");
}

// Pgpool-II changes the primary with the same command that it runs when the primary is lost.
Precondition not_paused(const Evidence& evidence) {
  return holds_when_empty("automatic failover is on", evidence.nodes_where(&Evidence::is_paused),
                          "is paused", "are paused", "pgmahout resume");
}

Precondition no_failover_at_work(const Evidence& evidence) {
  const auto involved = evidence.nodes_where([](const Evidence& all, const model::Node& node) {
    const auto* server = all.server(node);
    return server != nullptr &&
           (server->state.in_turn || server->state.promoting || server->state.frozen);
  });
  return holds_when_empty("no failover is at work", involved, "takes part in a failover",
                          "take part in a failover",
                          "wait until it is over, half a minute at most");
}

Precondition stops_and_starts(const model::Node& node, const model::Result<void>& rehearsed) {
  const std::string what = "PostgreSQL can be stopped and started on " + node.name;
  if (rehearsed) return {.what = what, .holds = true};
  return {.what = what,
          .evidence = rehearsed.error().what,
          .next = or_see_status(rehearsed.error().hint)};
}

Precondition orders_all(const model::Node& node,
                        const model::Result<std::vector<model::Way>>& ways) {
  const std::string what = node.name + " can stop and start PostgreSQL on every node";
  if (!ways)
    return {.what = what, .evidence = ways.error().what, .next = or_see_status(ways.error().hint)};
  const auto closed = std::ranges::find_if(
      *ways, [](const model::Way& way) { return way.by == "ssh" && !way.is_open(); });
  if (closed == ways->end()) return {.what = what, .holds = true};
  return {.what = what,
          .evidence = "it fails on " + closed->to + ": " + closed->obstacle,
          .next = or_see_status(closed->next)};
}

}  // namespace pgmahout::decide
