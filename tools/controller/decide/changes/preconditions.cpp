#include "controller/decide/changes/preconditions.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "decide/failover_decision.hpp"
#include "decide/status/node_status.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::Precondition;
using Names = std::vector<std::string>;

// Holds if there are no offenders. The verb has a singular and a plural form.
Precondition holds_when_empty(PreconditionId rule, const Names& offenders,
                              const std::string& singular, const std::string& plural,
                              const RuleNames& names = {}) {
  return holds_unless(rule, offenders.empty() ? "" : listed(offenders, singular, plural), names);
}

// The nodes that the leading cluster manager has down, or in the wrong role.
Names wrongly_viewed(const Evidence& evidence, const model::BackendViews& views) {
  return evidence.nodes_where([&](const Evidence&, const model::Node& node) {
    const auto found = std::ranges::find(views, node.id, &model::BackendView::id);
    if (!node.is_backend()) return false;
    return found == views.end() || !found->up || found->primary != (evidence.primary == &node);
  });
}

}  // namespace

Precondition holds_unless(PreconditionId rule, std::string objection, const RuleNames& names,
                          const std::string& next) {
  Precondition result{.id = std::string(rule->id),
                      .what = with_names(rule->what, names),
                      .holds = objection.empty(),
                      .evidence = std::move(objection)};
  if (!result.holds) result.next = next.empty() ? with_names(rule->next, names) : next;
  return result;
}

Precondition node_answers(const Evidence& evidence, const std::string& name,
                          const model::Node* node) {
  if (node == nullptr)
    return holds_unless("node.answers", "the cluster has no such node", {.node = name},
                        "see pgmahout status for their names");
  return holds_unless("node.answers", evidence.is_silent(*node) ? name + " does not answer" : "",
                      {.node = name});
}

void require_kind(PreconditionId rule, const model::Node* node,
                  bool (model::Node::*is_of_kind)() const, model::Proposal& proposal) {
  if (node == nullptr || (node->*is_of_kind)()) return;
  std::string kind = "pgmahout_never_promote is set there";
  if (node->is_delayed()) kind = "it is a delayed standby";
  if (node->witness) kind = "it is the witness";
  proposal.preconditions.push_back(holds_unless(rule, kind, {.node = node->name}));
}

void require_same_sorting(const Evidence& evidence, const model::Node* node,
                          model::Proposal& proposal) {
  const auto* report = node == nullptr ? nullptr : evidence.report(*node);
  for (const char* topic : {model::kSortingTrouble, model::kUncomparedTrouble})
    if (const auto* sorting = report == nullptr ? nullptr : report->trouble(topic))
      proposal.preconditions.push_back(
          holds_unless("candidate.sorting", sorting->what, {.node = node->name}));
}

Precondition commits_go_on_without(const Evidence& evidence, const model::Node& node) {
  const auto& replication = evidence.cluster.replication;
  const auto left = std::ranges::count_if(evidence.cluster.nodes, [&](const model::Node& other) {
    return &other != &node && evidence.primary != &other && evidence.cluster.confirms(other) &&
           evidence.streams(other);
  });
  const bool waits = replication.synchronous != model::Synchronous::off &&
                     replication.standbys_lost == model::StandbysLost::block;
  std::string objection;
  if (waits && left < replication.confirmations)
    objection = fmt::format("{} other standbys stream, each commit waits for {}", left,
                            replication.confirmations);
  return holds_unless("fence.commits", objection, {.node = node.name});
}

Precondition every_node_answers(const Evidence& evidence) {
  return holds_when_empty("nodes.answer", evidence.nodes_where(&Evidence::is_silent),
                          "does not answer", "do not answer");
}

Precondition one_primary(const Evidence& evidence) {
  const auto writers = evidence.nodes_where(&Evidence::accepts_writes);
  if (writers.empty())
    return holds_unless("primary.one", "no node accepts writes", {},
                        "pgmahout status says why, and whether to use pgmahout failover");
  if (writers.size() > 1)
    return holds_unless("primary.one", listed(writers) + " accept writes", {},
                        "pgmahout fence the one that the others do not follow");
  const auto stale = writers.front() + " accepts writes, but is a stale primary";
  return holds_unless("primary.one", evidence.primary == nullptr ? stale : "");
}

Precondition others_stream(const Evidence& evidence,
                           const std::function<bool(const model::Node&)>& is_excused) {
  const auto missing = evidence.nodes_where([&](const Evidence&, const model::Node& node) {
    return evidence.primary != &node && !evidence.is_in_place(node) &&
           !(is_excused && is_excused(node));
  });
  return holds_when_empty("standbys.stream", missing, "does not stream", "do not stream");
}

Precondition candidate_exists(const model::Node* candidate) {
  return holds_unless("candidate.exists", candidate == nullptr ? "no standby streams" : "");
}

Precondition candidate_is_near(const Evidence& evidence, const model::Node& candidate,
                               std::int64_t lag_bytes) {
  const RuleNames names{.node = candidate.name};
  const auto* row = evidence.row(candidate);
  const auto* server = evidence.server(candidate);
  if (server != nullptr && server->replay_paused)
    return holds_unless("candidate.near", "its replay is paused", names,
                        "SELECT pg_wal_replay_resume() there");
  std::string objection;
  if (row == nullptr)
    objection = candidate.name + " is not connected to the primary";
  else if (!row->lag_bytes)
    objection = candidate.name + " has not reported its position yet";
  else if (*row->lag_bytes > lag_bytes)
    objection = fmt::format("{} is {} bytes behind, {} are allowed", candidate.name,
                            *row->lag_bytes, lag_bytes);
  return holds_unless("candidate.near", objection, names);
}

Precondition no_node_is_fenced(const Evidence& evidence) {
  return holds_when_empty("nodes.unfenced", evidence.nodes_where(&Evidence::is_fenced), "is fenced",
                          "are fenced");
}

Precondition all_are_guarded(const Evidence& evidence) {
  return holds_when_empty("nodes.guarded", evidence.nodes_where(&Evidence::is_unguarded),
                          "is not guarded", "are not guarded");
}

Precondition leader_has_quorum(const Evidence& evidence) {
  const auto* report = evidence.leader == nullptr ? nullptr : evidence.report(*evidence.leader);
  std::string objection;
  if (report == nullptr || !report->watchdog || !report->watchdog->leader)
    objection = "no node says that it leads";
  else if (!report->watchdog->quorum)
    objection = "the leader has no quorum";
  return holds_unless("manager.quorum", objection,
                      {.manager = model::traits_of(evidence.cluster).manager});
}

Precondition manager_agrees(const Evidence& evidence) {
  const auto stack = model::traits_of(evidence.cluster);
  const RuleNames names{.manager = stack.manager};
  const auto* views = leading_views(evidence);
  if (views == nullptr)
    return holds_unless("manager.agrees",
                        "the leading " + stack.manager + " does not report its view of the nodes",
                        names, "systemctl status " + stack.failover_log + " on the leading node");
  return holds_when_empty("manager.agrees", wrongly_viewed(evidence, *views),
                          "is marked as down or in the wrong role",
                          "are marked as down or in the wrong role", names);
}

// Pgpool-II changes the primary with the same command that it runs when the primary is lost.
Precondition not_paused(const Evidence& evidence) {
  return holds_when_empty("failover.on", evidence.nodes_where(&Evidence::is_paused), "is paused",
                          "are paused");
}

Precondition no_failover_at_work(const Evidence& evidence) {
  const auto involved = evidence.nodes_where([](const Evidence& all, const model::Node& node) {
    const auto* server = all.server(node);
    return server != nullptr && is_part_of_failover(server->state);
  });
  return holds_when_empty("failover.idle", involved, "takes part in a failover",
                          "take part in a failover");
}

Precondition controls_all_nodes(const model::Node& node,
                                const model::Result<std::vector<model::Link>>& links) {
  const RuleNames names{.node = node.name};
  if (links)
    for (const model::Link& link : *links)
      if (link.by == "ssh" && !link.is_open())
        return holds_unless("node.controls_all", "it fails on " + link.to + ": " + link.obstacle,
                            names, link.next);
  return holds_if("node.controls_all", links, names);
}

}  // namespace pgmahout::decide
