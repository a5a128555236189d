#include "node/act/pgpool/watchdog_view.hpp"

#include <algorithm>

namespace pgmahout::act {

namespace {

constexpr ports::Duration kWatchdogTimeout{3000};

bool is_quorum(const std::string& state) {
  return state == "QUORUM EXIST" || state == "QUORUM IS ON THE EDGE";
}

// Up to 4.1 the leader is called master.
bool leads(const model::WatchdogState& watchdog, const model::Node& node) {
  return std::ranges::any_of(watchdog.members, [&](const model::WatchdogMember& member) {
    return member.host == node.address && (member.status == "LEADER" || member.status == "MASTER");
  });
}

}  // namespace

model::Result<model::WatchdogView> ask_watchdog(const Context& context) {
  const auto watchdog = context.watchdog.state(context.deadline.within(kWatchdogTimeout));
  if (!watchdog) return std::unexpected(watchdog.error());
  return model::WatchdogView{.quorum = is_quorum(watchdog->quorum),
                             .leader = leads(*watchdog, context.self),
                             .leader_host = watchdog->leader_host};
}

const model::Node* leader_of(const model::WatchdogView& watchdog, const model::Cluster& cluster) {
  const auto leader = std::ranges::find(cluster.nodes, watchdog.leader_host, &model::Node::address);
  return leader == cluster.nodes.end() ? nullptr : &*leader;
}

bool has_quorum(const Context& context) {
  const auto watchdog = ask_watchdog(context);
  return watchdog && watchdog->quorum;
}

bool leads_quorum(const Context& context) {
  const auto watchdog = ask_watchdog(context);
  return watchdog && watchdog->quorum && watchdog->leader;
}

}  // namespace pgmahout::act
