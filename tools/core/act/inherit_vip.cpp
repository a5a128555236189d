#include "act/inherit_vip.hpp"

#include "act/vip.hpp"
#include "act/watchdog.hpp"
#include "decide/vip.hpp"

namespace pgmahout::act {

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
  if (const auto told = announce_vip(context); !told)
    context.log.warn("{}", to_string(told.error()));
  return Inheritance::taken;
}

}  // namespace pgmahout::act
