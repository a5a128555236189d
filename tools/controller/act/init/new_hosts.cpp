#include "controller/act/init/new_hosts.hpp"

#include <set>

#include "controller/inventory/configuration.hpp"
#include "controller/inventory/host_descriptions.hpp"
#include "controller/observe/host_system.hpp"
#include "controller/observe/ssh_config.hpp"
#include "model/platforms.hpp"

namespace pgmahout::act {

namespace {

std::string system_of_host(const model::NewNode& node, const NewHosts& hosts,
                           ports::HostProbe& probe) {
  const auto target = target_of(node, hosts);
  if (!target) return {};
  const auto greeting = probe.greeting(*target, hosts.deadline);
  if (!greeting) return {};
  if (auto system = observe::system_in_greeting(*greeting); !system.empty()) return system;
  const auto answer =
      ports::run_checked(hosts.shell, *target, observe::host_question(), hosts.deadline);
  return answer ? inventory::read_host_descriptions({answer->output}).system : "";
}

}  // namespace

model::Result<ports::Target> target_of(const model::NewNode& node, const NewHosts& hosts) {
  const auto route = observe::ask_ssh_route(
      hosts.shell, {.node = node.name, .host = node.address, .user = hosts.user, .words = {}},
      hosts.deadline);
  if (!route) return std::unexpected(route.error());
  const ports::SshEndpoint configured{
      .host = node.address,
      .user = hosts.user,
      .known_hosts_file = inventory::expand_home("~/.ssh/known_hosts").string()};
  return ports::Target{.node = node.name,
                       .ssh = *route ? observe::with_route(configured, **route) : configured};
}

std::string ask_for_system(const std::vector<model::NewNode>& nodes, const NewHosts& hosts,
                           ports::HostProbe& probe, ports::TaskRunner& runner) {
  const auto answers = ports::at_once(runner, nodes, [&](const model::NewNode& node) {
    return system_of_host(node, hosts, probe);
  });
  std::set<std::string> systems(answers.begin(), answers.end());
  systems.erase("");
  if (systems.size() > 1) return std::string(model::kMixedSystems);
  return systems.empty() ? "" : *systems.begin();
}

}  // namespace pgmahout::act
