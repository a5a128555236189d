#include "node/act/network/lost_hosts.hpp"
#include "node/act/network/vip.hpp"
#include "node/act/pgpool/escalation.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"

namespace pgmahout::agent {

// The old leader reports its own departure. The local watchdog may learn of it only a moment later.
model::Result<nlohmann::json> vip_take(const Request& request, const Session& session) {
  const auto from = node_named(request, "from", session.context);
  if (!from) return std::unexpected(from.error());
  auto gone = act::lost_hosts(session.context);
  if (*from != nullptr) gone.insert((*from)->id);
  const auto done = act::inherit_vip(session.context, gone);
  return nlohmann::json{{"changed", done == act::Inheritance::taken}};
}

model::Result<nlohmann::json> vip_drop(const Request& /*request*/, const Session& session) {
  const auto dropped = act::drop_vip(session.context);
  if (!dropped) return std::unexpected(dropped.error());
  return nlohmann::json{{"changed", *dropped}};
}

}  // namespace pgmahout::agent
