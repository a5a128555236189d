#include "node/observe/inspect.hpp"

#include <sys/utsname.h>

#include <future>

#include "model/stack.hpp"
#include "node/observe/inspect_parts.hpp"
#include "ports/files.hpp"

namespace pgmahout::observe {

namespace {

std::string first_line(const std::string& path) {
  const auto text = ports::read_file(path);
  return text ? text->substr(0, text->find('\n')) : std::string();
}

void add_machine(const InspectRequest& request, model::NodeInspection& node) {
  const model::Layout layout = layout_for(request);
  node.facts = inspect_facts(request.address);
  if (utsname names{}; uname(&names) == 0) node.architecture = std::data(names.machine);
  node.addresses = inspect_addresses();
  node.pgpool_node_id = first_line(layout.pgpool_conf + "/pgpool_node_id");
  node.guard_timers = inspect_guard_timers(layout);
  node.kernel = inspect_kernel(request.kernel);
  node.groups = inspect_groups();
  node.files.push_back(inspect_file(layout.state));
  node.files.push_back(inspect_file(layout.linger));
  for (const std::string& path : request.files)
    if (may_be_inspected(path)) node.files.push_back(inspect_file(path));
  for (auto& file : inspect_folder(layout.libexec)) node.files.push_back(std::move(file));
  const auto passwords = ports::read_file(layout.pgpool_conf + "/pool_passwd");
  if (passwords) node.pool_passwords = parse_pool_passwords(*passwords);
}

}  // namespace

model::NodeInspection inspect(const InspectRequest& request, const InspectPorts& ports,
                              const ports::Deadline& deadline) {
  // Counting heartbeats takes longest, so it runs in parallel with the rest.
  const bool has_pgpool = model::traits_of(outline_of(request)).has_pools;
  auto heartbeat = std::async(std::launch::async, [&] {
    return has_pgpool ? inspect_heartbeat(request, deadline) : model::HeartbeatState{};
  });
  model::NodeInspection node;
  add_machine(request, node);
  node.internal_ports_closed = inspect_internal_ports(layout_for(request), ports.shell, deadline);
  node.repaired = inspect_changelogs(request, ports.shell, deadline);
  node.packages = inspect_packages(request, ports.shell, deadline);
  node.replaced = inspect_replaced(request, ports.shell, deadline);
  node.server_settings = inspect_server_settings(request, ports.sql, deadline);
  if (has_pgpool) node.pgpool = inspect_pgpool(request, ports.sql, deadline);
  if (has_pgpool) node.watchdog = inspect_watchdog(request, ports.shell, deadline);
  node.logins = inspect_logins(request, ports.login, ports.sql, deadline);
  node.ports = inspect_ports(request, ports.sql, deadline);
  node.equipment = inspect_equipment(equipment_places(request), ports.shell, deadline);
  node.heartbeat = heartbeat.get();
  return node;
}

}  // namespace pgmahout::observe
