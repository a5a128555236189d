#include "act/inherit_vip.hpp"
#include "act/lost_hosts.hpp"
#include "agent/operations/nodes.hpp"
#include "agent/operations/operations.hpp"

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

}  // namespace pgmahout::agent
