#include "agent/ask_machines.hpp"

#include "agent/controller.hpp"
#include "agent/today.hpp"
#include "observe/controller_probe.hpp"
#include "observe/machine_probe.hpp"

namespace pgmahout::agent {

// Ansible is checked in parallel with the machines, because it takes seconds to print its version.
model::Preflight ask_machines(ports::Shell& shell, ports::TaskRunner& runner,
                              const model::Cluster& cluster, const ports::Deadline& deadline) {
  model::Preflight seen{.day = today()};
  const auto ask = [&](const model::Node& node) {
    return observe::ask_machine(shell, controller_target(cluster, node),
                                observe::machine_question(cluster, node), deadline);
  };
  runner.run({[&] { seen.controller = observe::ask_controller(shell, deadline); },
              [&] { seen.nodes = ports::at_once_by_name(runner, cluster.nodes, ask); }});
  return seen;
}

}  // namespace pgmahout::agent
