#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/lower_case.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 4> kWitness{"pgmahout_witness", "pgmahout_never_promote",
                                                   "pgmahout_no_reads", "pgmahout_delay_seconds"};
constexpr std::array<std::string_view, 6> kWitnessProof{"pgmahout_witness",
                                                        "pgmahout_synchronous",
                                                        "pgmahout_durability",
                                                        "pgmahout_standbys_lost",
                                                        "pgmahout_synchronous_confirmations",
                                                        "pgmahout_postgresql_settings"};
constexpr std::array<std::string_view, 3> kSuccessor{"pgmahout_never_promote", "pgmahout_witness",
                                                     "pgmahout_delay_seconds"};
constexpr std::array<std::string_view, 3> kBackendIds{"pgmahout_node_id", "pgmahout_witness",
                                                      "pgmahout_delay_seconds"};
constexpr std::array<std::string_view, 5> kFirstLeader{"pgmahout_role", "pgmahout_adopt",
                                                       "pgmahout_witness", "pgmahout_never_promote",
                                                       "pgmahout_delay_seconds"};

std::ptrdiff_t possible_primaries(const model::Cluster& cluster) {
  return std::ranges::count_if(cluster.nodes, &model::Node::may_lead);
}

void one_plain_witness(const RuleContext& context) {
  const auto* first = context.cluster().witness();
  for (const auto& node : context.cluster().nodes) {
    if (!node.witness) continue;
    if (&node != first)
      context.refuse(node, first->name + " is a witness too", "a cluster has one witness at most");
    if (node.never_promote || node.no_reads || node.is_delayed())
      context.refuse(node, "a witness runs no server, so a tag means nothing there",
                     "remove pgmahout_never_promote, pgmahout_no_reads and pgmahout_delay_seconds");
  }
}

void successor_exists(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const auto count = possible_primaries(cluster);
  if (count == std::ssize(cluster.nodes)) return;
  if (count < 2)
    context.refuse(fmt::format("{} may become primary, so the primary could have no successor",
                               count == 0 ? "no node" : "only one node"),
                   "two nodes must be neither witness, never promoted nor delayed");
  else if (cluster.nodes.size() > 2 && cluster.replication.is_strict() &&
           std::ranges::count_if(cluster.nodes,
                                 [&](const auto& node) { return cluster.confirms(node); }) == 2)
    context.warn(
        "one standby alone can acknowledge commits: they wait while either of the two is down; see "
        "docs/witness.md");
}

void first_primary_may_lead(const RuleContext& context) {
  for (const auto& node : context.cluster().nodes)
    if (!node.may_lead() && (node.initial_primary || node.name == context.cluster().adopt))
      context.refuse(node, "a witness, or a node that is never promoted, cannot begin as primary",
                     "choose another host");
}

void witness_can_vouch(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const auto* witness = cluster.witness();
  if (witness == nullptr) return;
  if (const auto count = possible_primaries(cluster); count > 2)
    context.refuse(*witness,
                   fmt::format("{} nodes may become primary, and a witness serves two", count),
                   "let the witness itself become the third server: docs/witness.md");
  if (!cluster.replication.is_strict() || cluster.replication.confirmations != 1)
    context.refuse(*witness, "a witness needs every commit acknowledged by exactly one other node",
                   "remove pgmahout_synchronous: off, pgmahout_durability, pgmahout_standbys_lost "
                   "and pgmahout_synchronous_confirmations");
  for (const auto& [name, value] : model::with_lower_case_names(cluster.postgresql.settings))
    if (name == "synchronous_commit" && model::lower_case(value) == "remote_apply")
      context.refuse(*witness, "a witness applies no WAL, so it cannot acknowledge remote_apply",
                     "remove synchronous_commit from pgmahout_postgresql_settings");
}

void backends_come_first(const RuleContext& context) {
  const auto& nodes = context.cluster().nodes;
  const auto backends = std::ranges::count_if(nodes, &model::Node::is_backend);
  for (const auto& node : nodes)
    if (!node.is_backend() && node.id < backends)
      context.refuse(node,
                     fmt::format("{} is no backend of Pgpool-II, which needs the ids 0 to {}",
                                 node.witness ? "a witness" : "a delayed standby", backends - 1),
                     "list the witness and delayed standbys after the other nodes");
}

void witness_is_member(const RuleContext& context) {
  constexpr int kEtcdMembers = 3;
  if (const auto* witness = context.cluster().witness();
      witness != nullptr && witness->id >= kEtcdMembers)
    context.refuse(*witness, "etcd runs on the first three nodes, so this witness would not vote",
                   "list it among them");
}

constexpr auto kTagRules = std::to_array<Rule>({
    {"one-witness", "There is one witness at most, and it has no tags.", kWitness,
     one_plain_witness},
    {"successor-exists",
     "Two nodes at least may become primary. A warning says if no third acknowledges commits.",
     kSuccessor, successor_exists},
    {"first-primary-may-lead", "The initial primary is a node that may become primary.",
     kFirstLeader, first_primary_may_lead},
    {"witness-can-vouch",
     "A witness stands beside exactly two nodes that may become primary, and each commit waits "
     "until one other node has it on disk.",
     kWitnessProof, witness_can_vouch, model::Stack::pgpool},
    {"backends-come-first",
     "A witness and delayed standbys have the last ids: Pgpool-II's backends have no gaps.",
     kBackendIds, backends_come_first, model::Stack::pgpool},
    {"witness-is-member", "A witness is one of etcd's three members.", kBackendIds,
     witness_is_member, model::Stack::patroni},
});

}  // namespace

std::span<const Rule> tag_rules() { return kTagRules; }

}  // namespace pgmahout::inventory::rules
