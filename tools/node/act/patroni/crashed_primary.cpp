#include "node/act/patroni/crashed_primary.hpp"

#include <algorithm>

#include "node/act/ask_nodes.hpp"
#include "node/act/rejoin/rewind.hpp"
#include "node/observe/server.hpp"
#include "ports/process.hpp"

namespace pgmahout::act::patroni {

model::Result<void> end_locks_of_crashed_primary(const Context& context) {
  constexpr ports::Duration kLockedLoginTimeout{3000};
  constexpr ports::Duration kRecoveryLockPoll{100};
  const auto control = [&] {
    return context.server.control_data(context.deadline.within(kLockedLoginTimeout));
  };
  if (const auto first = control(); !first || first->was_standby) return {};
  // Patroni may begin another start meanwhile, which must not meet the data without standby.signal.
  model::Result<ports::FileDescriptor> alone;
  const auto is_alone = [&] {
    alone =
        ports::lock_file(context.layout.postgresql_socket + "/.pgmahout-recovery.lock", "start");
    return alone || alone.error().kind != model::ErrorKind::refused;
  };
  if (!ports::wait_until(is_alone, context.deadline, kRecoveryLockPoll) || !alone)
    return model::without_value(alone);
  if (const auto now = control(); !now || now->consistent) return {};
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
  if (context.server.postmaster() || !context.server.has_standby_signal()) return {};
  return rejoin::recover_from_crash(context);
}

}  // namespace pgmahout::act::patroni
