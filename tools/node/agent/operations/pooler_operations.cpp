#include "node/act/entrance/pooler_hold.hpp"
#include "node/agent/operations/operations.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> pooler_hold(const Request& request, const Session& session) {
  const auto replaces = request.text("replaces");
  if (!replaces) return std::unexpected(replaces.error());
  const auto open = act::hold_pooler(session.context, *replaces);
  if (!open) return std::unexpected(open.error());
  return nlohmann::json{{"open", *open}};
}

model::Result<nlohmann::json> pooler_release(const Request& /*request*/, const Session& session) {
  return nlohmann::json{{"released", act::release_pooler(session.context)}};
}

}  // namespace pgmahout::agent
