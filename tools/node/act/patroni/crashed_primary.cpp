#include "node/act/patroni/crashed_primary.hpp"

#include <algorithm>

#include "node/act/ask_nodes.hpp"
#include "node/act/rejoin/rewind.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act::patroni {

model::Result<void> end_locks_of_crashed_primary(const Context& context) {
  constexpr ports::Duration kLockedLoginTimeout{3000};
  if (context.server.postmaster() || !context.server.has_standby_signal()) return {};
  const Context asking = within(context, kLockedLoginTimeout);
  const auto control = context.server.control_data(asking.deadline);
  if (!control || control->was_standby || control->consistent) return {};
  const auto seen = poll_servers(context, kLockedLoginTimeout);
  const auto others = peers_with_server(context);
  const auto answers = [&](const model::Node* node) {
    return seen.at(node->id).server.has_value();
  };
  const auto runs = [&](const model::Node* node) {
    return !observe::refuses_connections(seen.at(node->id)) &&
           ask_agent(within(context, kLockedLoginTimeout), *node, {{"operation", "work"}});
  };
  if (std::ranges::any_of(others, answers) || std::ranges::none_of(others, runs)) return {};
  return rejoin::recover_from_crash(context);
}

}  // namespace pgmahout::act::patroni
