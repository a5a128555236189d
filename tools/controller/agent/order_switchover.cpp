#include "controller/agent/order_switchover.hpp"

#include <unistd.h>

#include <array>
#include <cstdlib>

#include "model/json.hpp"

namespace pgmahout::agent {

namespace {

// On a node the command has become postgres by now, so sudo knows better.
std::string asking_user() {
  std::array<char, 256> host{};
  gethostname(host.data(), host.size() - 1);
  std::string user = "uid " + std::to_string(getuid());
  for (const char* name : {"USER", "LOGNAME", "SUDO_USER"})
    // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment
    if (const char* value = std::getenv(name); value != nullptr && *value != '\0') user = value;
  return user + "@" + host.data();
}

}  // namespace

model::Result<std::string> order_switchover(const Reach& reach, const SwitchoverOrder& order,
                                            const ports::Deadline& deadline,
                                            const OnProgress& on_progress) {
  const nlohmann::json request{{"operation", "switchover"},
                               {"from", order.from},
                               {"to", order.to},
                               {"asked_by", asking_user()},
                               {"end_transactions", order.end_transactions}};
  const auto answer = call(reach, order.leader, request, deadline, on_progress);
  if (!answer) return std::unexpected(answer.error());
  return model::field<std::string>(*answer, "primary", "");
}

}  // namespace pgmahout::agent
