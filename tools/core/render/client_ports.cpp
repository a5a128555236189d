#include "render/client_ports.hpp"

#include <algorithm>
#include <optional>

#include "model/services.hpp"
#include "render/access_list.hpp"
#include "render/subject.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::render {

namespace {

std::optional<std::vector<std::string>> admitted_by_server(const model::Cluster& cluster) {
  auto networks = password_networks(cluster);
  networks.append_range(cluster.kubernetes.networks);
  if (cluster.other_site.may_follow_us())
    for (const auto& address : cluster.other_site.addresses)
      networks.push_back(host_network(address));
  for (const auto& rule : cluster.postgresql.hba_rules) {
    if (rule.type == "local" || rule.method == "reject" || rule.address == "localhost" ||
        rule.address == "samehost")
      continue;
    if (!address_field(rule.address).network) return std::nullopt;
    networks.push_back(rule.address);
  }
  return networks;
}

std::optional<std::vector<std::string>> clients_of(std::string_view program,
                                                   const model::Cluster& cluster) {
  const auto& pgpool = cluster.pgpool;
  if (program == "haproxy" || program == "pgbouncer") return client_networks(cluster);
  if (program == "prometheus") {
    auto networks = cluster.networks();
    networks.append_range(settings::words_between_commas(cluster.monitoring.network));
    return networks;
  }
  if (program == "pgpool" && (pgpool.is_for_nodes_only || !pgpool.networks.empty()))
    return pgpool.networks;
  return admitted_by_server(cluster);
}

}  // namespace

std::map<std::uint16_t, std::vector<std::string>> networks_by_client_port(
    const model::Cluster& cluster) {
  std::map<std::uint16_t, std::vector<std::string>> ports;
  for (const auto& port : model::ports_of(cluster)) {
    if (port.callers != model::Callers::clients) continue;
    const auto networks = clients_of(port.program, cluster);
    if (!networks) continue;
    auto& list = ports[port.number];
    for (const auto& each : *networks)
      if (auto text = address_field(each).text; !std::ranges::contains(list, text))
        list.push_back(std::move(text));
  }
  return ports;
}

}  // namespace pgmahout::render
