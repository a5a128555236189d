#include "ports/agent/pause_order.hpp"

#include "model/json.hpp"

namespace pgmahout::agent {

// An older agent refuses the owner, and is not sent one where the reason says as much.
model::Result<std::string> order_pause(const Send& send, const model::Pause& pause) {
  const nlohmann::json plain{{"operation", "pause"}, {"reason", pause.reason}};
  auto request = plain;
  if (model::owner_by_reason(pause.reason) != pause.owner) request["owner"] = pause.owner;
  auto answer = send(request);
  if (!answer && answer.error().kind == model::ErrorKind::invalid && request != plain)
    answer = send(plain);
  if (!answer) return std::unexpected(answer.error());
  if (model::field(*answer, "changed", false)) return pause.owner;
  return model::field(*answer, "owner",
                      model::owner_by_reason(model::field<std::string>(*answer, "reason", "")));
}

}  // namespace pgmahout::agent
