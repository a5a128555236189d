#include "controller/agent/ask_machines.hpp"

#include <functional>
#include <optional>
#include <utility>

#include "controller/agent/reach.hpp"
#include "controller/agent/today.hpp"
#include "controller/observe/controller_probe.hpp"
#include "controller/observe/embedded_scripts.hpp"
#include "controller/observe/machine_probe.hpp"
#include "controller/observe/package_updates.hpp"
#include "controller/observe/proxmox_probe.hpp"
#include "controller/observe/root_script.hpp"
#include "controller/observe/ssh_config.hpp"

namespace pgmahout::agent {

namespace {

model::Result<model::PackageReport> ask_one_machine(ports::Shell& shell,
                                                    const ports::Target& target,
                                                    const ports::Command& question,
                                                    const ports::Deadline& deadline) {
  const auto answer = ports::run_checked(shell, target, question, deadline);
  if (answer) return observe::read_package_report(answer->output);
  auto error = answer.error();
  error.command.clear();  // the whole script would be unreadable in a message
  return std::unexpected(std::move(error));
}

}  // namespace

// Ansible is checked in parallel with the machines, because it takes seconds to print its version.
model::Preflight ask_machines(ports::Shell& shell, ports::TaskRunner& runner,
                              const model::Cluster& cluster, const ports::Deadline& deadline) {
  model::Preflight seen{.day = today()};
  const auto ask = [&](const model::Node& node) {
    return observe::ask_machine(shell, controller_target(cluster, node),
                                observe::machine_question(cluster, node), deadline);
  };
  const auto ask_proxmox = [&] {
    ports::ProxmoxApi api(cluster.proxmox, deadline);
    if (cluster.proxmox.wanted()) seen.proxmox = observe::probe_proxmox(api, cluster);
  };
  runner.run({[&] { seen.controller = observe::ask_controller(shell, deadline); }, ask_proxmox,
              [&] { seen.nodes = ports::at_once_by_name(runner, cluster.nodes, ask); }});
  return seen;
}

model::PackageReports ask_packages(ports::Shell& shell, ports::TaskRunner& runner,
                                   const model::Cluster& cluster, bool of_system,
                                   const ports::Deadline& deadline) {
  return ports::at_once_by_name(runner, cluster.nodes, [&](const model::Node& node) {
    return ask_one_machine(shell, controller_target(cluster, node),
                           observe::package_question(cluster, node, of_system), deadline);
  });
}

model::Result<void> ask_ssh_routes(ports::Shell& shell, ports::TaskRunner& runner,
                                   model::Cluster& cluster, const ports::Deadline& deadline) {
  auto answers = ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
    return observe::ask_ssh_route(shell,
                                  {.node = node.name,
                                   .host = node.ssh_host,
                                   .port = node.controller_port,
                                   .user = node.ssh_user,
                                   .words = node.ssh_words},
                                  deadline);
  });
  for (std::size_t index = 0; index < answers.size(); ++index) {
    if (!answers[index]) return std::unexpected(answers[index].error());
    cluster.nodes[index].ssh_route = std::move(*answers[index]);
  }
  return {};
}

model::Result<void> revive_etcd(ports::Shell& shell, const model::Cluster& cluster,
                                const model::Node& node, const ports::Deadline& deadline) {
  auto done = model::without_value(
      ports::run_checked(shell, controller_target(cluster, node),
                         observe::root_script(std::string(scripts::revive_etcd()), {}), deadline));
  if (!done) done.error().command.clear();
  return done;
}

}  // namespace pgmahout::agent
