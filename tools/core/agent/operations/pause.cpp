#include "act/pause.hpp"

#include "act/manager.hpp"
#include "agent/operations/operations.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> pause(const Request& request, const Session& session) {
  const auto reason = request.text("reason");
  if (!reason) return std::unexpected(reason.error());
  if (auto done = act::manager_of(session.context).set_paused(session.context, true); !done)
    return std::unexpected(done.error());
  const auto changed = act::pause(session.context, *reason);
  if (!changed) return std::unexpected(changed.error());
  const auto standing = act::read_pause(session.context);
  return nlohmann::json{{"changed", *changed},
                        {"reason", standing && *standing ? (*standing)->reason : ""}};
}

model::Result<nlohmann::json> resume(const Request& /*request*/, const Session& session) {
  if (auto done = act::manager_of(session.context).set_paused(session.context, false); !done)
    return std::unexpected(done.error());
  const auto changed = act::resume(session.context);
  if (!changed) return std::unexpected(changed.error());
  return nlohmann::json{{"changed", *changed}};
}

}  // namespace pgmahout::agent
