#include "node/act/network/connections.hpp"

namespace pgmahout::act {

// The arguments must match sudoers.
model::Result<void> end_connections(const Context& context, const model::Node& node) {
  const ports::Command command{
      .argv = {"sudo", "-n", context.layout.ss_command, "-K", "dst", node.address}};
  return model::without_value(run_program(context, command));
}

}  // namespace pgmahout::act
