#include "controller/decide/failover_change.hpp"

#include <algorithm>

#include "decide/failover.hpp"
#include "decide/retry.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

namespace {

using model::Precondition;

Precondition nobody_is_primary(const Evidence& evidence) {
  const auto writers = evidence.nodes_where(&Evidence::accepts_writes);
  if (writers.empty()) return {.what = "nobody is primary", .holds = true};
  return {.what = "nobody is primary",
          .evidence = writers.front() + " accepts writes",
          .next =
              "to change the primary of a cluster that works: pgmahout switchover; while a node is "
              "away: stop PostgreSQL on " +
              writers.front() + ", and a failover does the rest"};
}

Precondition lost_one_is_known(const model::Node* lost) {
  if (lost != nullptr) return {.what = "the lost primary is known", .holds = true};
  return {.what = "the lost primary is known",
          .evidence = "no standby reports which node it followed, or several nodes do not answer",
          .next = "bring another node back; see pgmahout status"};
}

Precondition candidate_answers(const FailoverWish& wish, const Evidence& evidence) {
  const auto standby = std::ranges::find_if(evidence.seen.nodes, [&](const auto& node) {
    return node.is_standby() && (wish.to.empty() || node.name == wish.to);
  });
  const std::string what =
      wish.to.empty() ? "a standby answers" : wish.to + " is a standby that answers";
  if (standby != evidence.seen.nodes.end()) return {.what = what, .holds = true};
  return {.what = what,
          .evidence = wish.to.empty() ? "no standby answers"
                                      : wish.to + " is no standby, or does not answer",
          .next = "see pgmahout status"};
}

Precondition loss_is_excluded(const FailoverWish& wish, const Evidence& evidence,
                              const model::Node* lost) {
  const std::string what =
      "it can be proven that no acknowledged commit is lost, or a loss is allowed";
  auto replication = wish.cluster.replication;
  if (wish.allow_data_loss) replication.durability = model::Durability::preferred;
  const int lost_id = lost == nullptr ? -1 : lost->id;
  if (!too_few_standbys(evidence.seen, lost_id, replication)) return {.what = what, .holds = true};
  return {
      .what = what,
      .evidence =
          "too few standbys answer: one that does not may have confirmed commits that no other has",
      .next =
          "bring one back; or give such commits up with --allow-data-loss, which keeps what is "
          "known of them"};
}

// Unless confirmations prove that nothing is lost, no node is promoted in the smaller part of a
// split network, not even by hand.
Precondition enough_hosts_answer(const FailoverWish& wish, const Evidence& evidence) {
  auto replication = wish.cluster.replication;
  if (wish.allow_data_loss) replication.durability = model::Durability::preferred;
  const auto silent = evidence.nodes_where(&Evidence::is_silent);
  std::string objection = too_few_hosts(replication, silent.size(), wish.cluster.nodes.size());
  const std::string what = "this is not the smaller part of a split network";
  if (objection.empty()) return {.what = what, .holds = true};
  return {.what = what, .evidence = std::move(objection), .next = "bring another host back"};
}

Precondition nobody_promotes(const Evidence& evidence) {
  const auto at_work = std::ranges::find_if(evidence.seen.nodes, [](const auto& node) {
    return node.server && (node.server->in_turn || node.server->promoting);
  });
  if (at_work == evidence.seen.nodes.end())
    return {.what = "no other failover is at work", .holds = true};
  return {.what = "no other failover is at work",
          .evidence = at_work->name + " takes part in a failover",
          .next = "wait until it is over, a minute at most"};
}

const model::Node* lost_node(const Evidence& evidence) {
  const auto call = failover_to_retry({.seen = evidence.seen});
  if (!call) return nullptr;
  return &evidence.cluster.nodes.at(static_cast<std::size_t>(call->node_id));
}

}  // namespace

model::Proposal propose_failover(const FailoverWish& wish) {
  const Evidence evidence = gather(wish.cluster, wish.reports);
  const model::Node* lost = lost_node(evidence);
  model::Proposal proposal{.command = "failover", .cluster = wish.cluster.name, .to = wish.to};
  if (lost != nullptr) proposal.from = lost->name;
  proposal.preconditions = {nobody_is_primary(evidence), candidate_answers(wish, evidence)};
  if (!proposal.preconditions.front().holds) return proposal;
  proposal.preconditions.push_back(lost_one_is_known(lost));
  proposal.preconditions.push_back(nobody_promotes(evidence));
  proposal.preconditions.push_back(loss_is_excluded(wish, evidence, lost));
  proposal.preconditions.push_back(enough_hosts_answer(wish, evidence));
  return proposal;
}

}  // namespace pgmahout::decide
