#include "node/act/pgpool/escalation.hpp"

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/network/lost_hosts.hpp"
#include "node/act/network/vip.hpp"
#include "node/act/pgpool/watchdog_view.hpp"
#include "node/decide/vip_decision.hpp"

namespace pgmahout::act {

namespace {

// A live host answers immediately, and the virtual IP cannot come up until this is over.
constexpr ports::Duration kVipDropTimeout{1500};

void log_outcome(const Context& context, const model::Node& node,
                 const model::Result<nlohmann::json>& answer) {
  const auto& vip = context.cluster.vip;
  if (!answer)
    context.log.warn("node={} unknown whether it holds {}: {}", node.name, vip,
                     to_string(answer.error()));
  else if (model::field(*answer, "changed", false))
    context.log.info("node={} held {} and gave it up", node.name, vip);
  else
    context.log.info("node={} did not hold {}", node.name, vip);
}

// Only logs a machine that still answers for the address: two announcements are better than none.
void log_other_holder(const Context& context) {
  const auto holder = holder_of_vip(context);
  if (!holder)
    context.log.warn("cannot tell whether another machine holds {}: {}", context.cluster.vip,
                     to_string(holder.error()));
  else if (*holder)
    context.log.error(
        "{} is held by the machine with the hardware address {}, which does not give "
        "it up: take it down there (ip addr del), or switch that machine off",
        context.cluster.vip, **holder);
}

}  // namespace

bool is_next_leader(const Context& context, const std::set<int>& gone) {
  std::vector<decide::Candidate> candidates;
  for (const auto& node : context.cluster.nodes)
    candidates.push_back(
        {.node = node.id, .priority = node.watchdog_priority, .gone = gone.contains(node.id)});
  return context.pgpool.runs() && decide::will_lead(context.self.id, candidates);
}

Inheritance inherit_vip(const Context& context, const std::set<int>& gone) {
  if (vip_is_here(context) || !is_next_leader(context, gone)) return Inheritance::another;
  const auto watchdog = ask_watchdog(context);
  if (!watchdog) return Inheritance::unknown;
  // This node may have just been elected, with its escalation still waiting for the other nodes.
  const auto* leader = leader_of(*watchdog, context.cluster);
  if (leader != nullptr && leader->id != context.self.id && !gone.contains(leader->id))
    return Inheritance::another;
  if (const auto taken = take_vip(context); !taken) {
    context.log.error("cannot bring {} up on this node: {}", context.cluster.vip,
                      to_string(taken.error()));
    return Inheritance::another;
  }
  context.log.info("{} is here, before Pgpool-II brings it up", context.cluster.vip);
  if (const auto sent = announce_vip(context); !sent)
    context.log.warn("{}", to_string(sent.error()));
  return Inheritance::taken;
}

void drop_vip_elsewhere(const Context& context) {
  const auto silent = lost_hosts(context);
  const auto others = peers(context);
  const auto answers = ports::at_once(context.runner, others, [&](const model::Node* node) {
    return ask_agent(
        within(context, silent.contains(node->id) ? kLostHostTimeout : kVipDropTimeout), *node,
        {{"operation", "vip-drop"}});
  });
  bool all_known = true;
  for (std::size_t index = 0; index < others.size(); ++index) {
    log_outcome(context, *others[index], answers[index]);
    all_known = all_known && (answers[index] || silent.contains(others[index]->id));
  }
  if (!all_known) log_other_holder(context);
}

void drop_vip_here(const Context& context) {
  const auto dropped = drop_vip(context);
  if (!dropped)
    context.log.error("cannot remove {} from this node: {}", context.cluster.vip,
                      to_string(dropped.error()));
  else
    context.log.info("{} {}", context.cluster.vip, *dropped ? "taken down" : "is not here");
}

// Each node knows whether it leads next. There is no answer if this node is cut off or the others
// are shutting down.
void hand_vip_on(const Context& context) {
  const auto silent = lost_hosts(context);
  auto others = peers(context);
  std::erase_if(others, [&](const model::Node* node) { return silent.contains(node->id); });
  const auto answers = ports::at_once(context.runner, others, [&](const model::Node* node) {
    return ask_agent(context, *node, {{"operation", "vip-take"}, {"from", context.self.name}});
  });
  for (std::size_t index = 0; index < others.size(); ++index)
    if (answers[index] && model::field(*answers[index], "changed", false))
      context.log.info("{} has {} now", others[index]->name, context.cluster.vip);
}

}  // namespace pgmahout::act
