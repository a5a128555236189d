#include "ports/agent/pause_order.hpp"

#include "model/json.hpp"

namespace pgmahout::agent {

model::Result<std::string> order_pause(const Send& send, const model::Pause& pause) {
  const auto answer =
      send({{"operation", "pause"}, {"reason", pause.reason}, {"owner", pause.owner}});
  if (!answer) return std::unexpected(answer.error());
  return model::field<std::string>(*answer, "owner", "");
}

}  // namespace pgmahout::agent
