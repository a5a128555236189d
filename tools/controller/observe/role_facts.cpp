#include "controller/observe/role_facts.hpp"

#include <sstream>

#include "model/description.hpp"
#include "model/json.hpp"
#include "model/parse.hpp"

namespace pgmahout::observe {

namespace {

using nlohmann::json;
using ProbedTexts = std::vector<std::string>;

json probed_part(const json& object, const char* name) {
  return object.value(name, json::object());
}

model::Timeline probed_timeline_of(const json& object) {
  return {static_cast<std::uint32_t>(number_from_ansible(object, "timeline"))};
}

std::optional<model::ControlData> probed_control(const json& data) {
  const auto identifier = model::parse_system_identifier(data.value("system_identifier", ""));
  if (!identifier) return std::nullopt;
  model::ControlData control;
  control.system_identifier = *identifier;
  control.was_standby = model::is_state_of_standby(data.value("cluster_state", ""));
  control.checkpoint.timeline = probed_timeline_of(data);
  return control;
}

void read_probed_data(const json& data, model::ProbedNode& node) {
  const std::string state = data.at("state");
  if (state == "cluster") node.data = model::DataState::cluster;
  if (state == "foreign") node.data = model::DataState::foreign;
  node.control = probed_control(data);
  node.standby_signal = data.value("standby_signal", false);
  node.is_fresh_copy = data.value("fresh_copy", false);
  node.record = model::parse_primary_record(probed_part(data, "primary_record"));
  node.fence = data.value("fence", "");
}

std::optional<model::DeployedCluster> probed_description(const json& probe) {
  const json deployed = probed_part(probe, "deployed");
  if (deployed.empty()) return std::nullopt;
  model::DeployedCluster cluster{.name = deployed.value("name", ""), .patroni = {}, .ids = {}};
  if (const auto ports = deployed.find("patroni"); ports != deployed.end()) {
    cluster.stack = model::Stack::patroni;
    cluster.patroni = model::Patroni{.port = ports->at("api_port"),
                                     .etcd_port = ports->at("etcd_port"),
                                     .etcd_peer_port = ports->at("etcd_peer_port")};
  }
  if (const auto whole = model::from_json(deployed)) {
    cluster.manager_ports = model::traits_of(*whole).ports;
    for (const auto& node : whole->nodes)
      if (!whole->confirms(node)) cluster.bystanders.push_back(node.name);
  }
  const json members = probed_part(probe, "members");
  for (const auto& [name, member] : members.items()) cluster.ids[name] = member.at("id");
  return cluster;
}

model::ProbedNode probed_node(const std::string& name, const json& probe) {
  model::ProbedNode node;
  node.name = name;
  node.obstacles = probe.value("obstacles", ProbedTexts{});
  node.adopting = probe.value("adopting", false);
  node.converting = probed_part(probe, "files").contains("/etc/pgmahout/converting");
  read_probed_data(probe.at("data"), node);
  const json server = probed_part(probe, "server");
  if (server.contains("in_recovery"))
    node.server = model::ProbedServer{.in_recovery = server["in_recovery"],
                                      .timeline = probed_timeline_of(server),
                                      .streaming = server.value("streaming", ProbedTexts{})};
  node.server_error = server.value("error", "");
  node.deployed = probed_description(probe);
  return node;
}

void read_probed_services(const json& probe, model::MachineProbe& machine) {
  machine.sockets_known = true;
  for (const json& socket : probe.value("listening", json::array()))
    machine.sockets.push_back({.protocol = socket.at("protocol"),
                               .address = socket.value("address", ""),
                               .port = socket.at("port"),
                               .process = socket.at("process"),
                               .directory = {}});
  const json units = probed_part(probe, "units");
  for (const auto& [name, unit] : units.items())
    if (const auto state = unit.value("active", "");
        state.starts_with("activ") || state == "reloading" || state == "deactivating")
      machine.running_units.push_back(name);
}

}  // namespace

std::int64_t number_from_ansible(const json& object, const char* name) {
  return model::leading_number<std::int64_t>(model::field<std::string>(object, name, ""))
      .value_or(model::field<std::int64_t>(object, name, 0));
}

std::vector<model::ProbedNode> probed_nodes(const json& nodes) {
  std::vector<model::ProbedNode> probed;
  for (const json& node : nodes) probed.push_back(probed_node(node.at("name"), node.at("value")));
  return probed;
}

model::MachineProbe probed_machine(const json& machine) {
  constexpr std::int64_t kMsPerSecond = 1000;
  const json& facts = machine.at("facts");
  const json& probe = machine.at("probe");
  model::MachineProbe found;
  found.privilege = model::Privilege::root;
  found.os_id = facts.at("distribution");
  found.os_version = facts.at("distribution_major_version");
  // Debian testing has no number.
  if (facts.value("distribution_release", "") == "forky") found.os_version = "14";
  found.os_name = found.os_id + " " + facts.value("distribution_version", "");
  found.architecture = facts.at("architecture");
  found.init = facts.at("service_mgr");
  found.host_name = facts.at("fqdn");
  found.memory_mb = number_from_ansible(facts, "memtotal_mb");
  found.clock_offset_ms = number_from_ansible(facts.at("date_time"), "epoch") * kMsPerSecond;
  // Without a device the node's own address is of no use: the virtual IP could not be added.
  const bool has_device = !machine.value("interface", "").empty();
  for (const char* family : {"all_ipv4_addresses", "all_ipv6_addresses"})
    for (const auto& address : facts.value(family, ProbedTexts{}))
      if (has_device || address != machine.value("address", ""))
        found.addresses.push_back({.device = {}, .address = address});
  found.machine_id = probe.at("machine_id");
  found.free_mb = probe.at("free_mb").get<decltype(found.free_mb)>();
  read_probed_services(probe, found);
  return found;
}

std::string neighbour_in(const std::string& line) {
  std::istringstream words(line);
  std::string word;
  while (words >> word)
    if (word == "lladdr" && words >> word) return word;
  return {};
}

std::vector<model::PendingRestart> pending_restarts(const json& nodes) {
  std::vector<model::PendingRestart> pending;
  for (const json& node : nodes) {
    auto& restart = pending.emplace_back();
    restart.node = node.at("name");
    for (const json& parameter : node.at("value"))
      restart.parameters.push_back({.name = parameter.at("name"),
                                    .live = number_from_ansible(parameter, "live"),
                                    .file = number_from_ansible(parameter, "file")});
  }
  return pending;
}

}  // namespace pgmahout::observe
