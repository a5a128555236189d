#include <fmt/format.h>

#include <array>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/names.hpp"
#include "settings/settings.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 1> kStack{"pgmahout_stack"};

// Secrets may stay in the vault: converting back to the other stack needs them.
void rows_of_own_stack(const RuleContext& context) {
  for (const auto& [key_and_host, place] : context.bound->places) {
    const auto& setting = *settings::find_setting(key_and_host.first);
    if (model::applies(setting.only, context.cluster()) ||
        std::holds_alternative<settings::SecretType>(setting.type))
      continue;
    context.diagnostics->refuse(
        place,
        fmt::format("{} belongs to the stack {}, and pgmahout_stack is {}", setting.key,
                    model::name_of(*setting.only), model::name_of(context.cluster().stack)),
        "remove the line");
  }
}

void patroni_can_serve(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (cluster.nodes.size() < 3)
    context.refuse("etcd needs three nodes to survive the loss of one", "add a node");
  if (!cluster.proxy.wanted)
    context.refuse("Patroni needs HAProxy to route clients to the primary",
                   "remove pgmahout_haproxy");
  if (cluster.replication.synchronous == model::Synchronous::priority)
    context.refuse("Patroni chooses the synchronous standbys in no fixed order",
                   "set pgmahout_synchronous to quorum");
  for (const auto& node : cluster.nodes)
    if (node.os_family != model::OsFamily::debian)
      context.refuse(node, "pgmahout installs Patroni on Debian and Ubuntu only",
                     "choose the stack pgpool");
}

constexpr std::array<Rule, 2> kStackRules{{
    {"rows-of-own-stack", "No setting of the other stack is given: it would have no effect.",
     kStack, rows_of_own_stack},
    {"patroni-can-serve",
     "Patroni has three nodes with Debian or Ubuntu, HAProxy, and no fixed order of synchronous "
     "standbys.",
     kStack, patroni_can_serve, model::Stack::patroni},
}};

}  // namespace

std::span<const Rule> stack_rules() { return kStackRules; }

}  // namespace pgmahout::inventory::rules
