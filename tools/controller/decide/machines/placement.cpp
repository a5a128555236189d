#include "controller/decide/machines/placement.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>
#include <vector>

#include "decide/refuse.hpp"

namespace pgmahout::decide {

namespace {

std::string lacks_storage(const model::ProxmoxHost& host, const std::string& name,
                          const std::string& content) {
  const auto storage = host.storages.find(name);
  if (storage == host.storages.end()) return "has no active storage " + name;
  if (storage->second.content.contains(content)) return {};
  return fmt::format("does not allow the content \"{}\" on the storage {}", content, name);
}

std::string cannot_run(const model::Proxmox& proxmox, const model::ProxmoxState& state,
                       const model::Node& node, const model::ProxmoxHost& host) {
  if (!host.online) return "is offline";
  if (!host.bridges.contains(proxmox.bridge)) return "has no bridge " + proxmox.bridge;
  if (auto why = lacks_storage(host, proxmox.storage, "images"); !why.empty()) return why;
  if (node.vm.template_id == 0) return lacks_storage(host, proxmox.image_storage, "import");
  const model::ProxmoxVm* source = state.find(node.vm.template_id);
  const auto is_shared = [&](const std::string& storage) { return state.is_shared(storage); };
  if (source != nullptr &&
      (source->host == host.name ||
       (is_shared(proxmox.storage) && std::ranges::all_of(source->storages(), is_shared))))
    return {};
  return fmt::format("does not reach the template {}", node.vm.template_id);
}

std::vector<std::string> guests_of(const std::string& host, const Placement& placed) {
  std::vector<std::string> nodes;
  for (const auto& [node, where] : placed)
    if (where == host) nodes.push_back(node);
  return nodes;
}

}  // namespace

model::Result<std::string> choose_host(const model::Cluster& cluster,
                                       const model::ProxmoxState& state, const model::Node& node,
                                       const Placement& placed) {
  std::vector<std::tuple<std::size_t, std::int64_t, std::string>> able;
  std::vector<std::string> reasons;
  for (const auto& host : state.hosts) {
    if (!node.vm.host.empty() && host.name != node.vm.host) continue;
    if (const auto why = cannot_run(cluster.proxmox, state, node, host); why.empty())
      able.emplace_back(guests_of(host.name, placed).size(), -host.free_memory, host.name);
    else
      reasons.push_back(host.name + " " + why);
  }
  if (!able.empty()) return std::get<std::string>(std::ranges::min(able));
  if (reasons.empty()) reasons.push_back("there is none named " + node.vm.host);
  return refuse(fmt::format("no Proxmox node can run {}: {}", node.name, fmt::join(reasons, "; ")),
                "correct the pgmahout_proxmox_ settings, or the storage's content under "
                "Datacenter > Storage");
}

std::string crowded_host(const model::Cluster& cluster, const Placement& placed) {
  const std::size_t all = cluster.nodes.size();
  for (const auto& [node, host] : placed)
    if (const auto guests = guests_of(host, placed); guests.size() > 1 && guests.size() * 2 >= all)
      return fmt::format("the Proxmox node {} runs {}: without it the cluster has no majority",
                         host, fmt::join(guests, ", "));
  return {};
}

}  // namespace pgmahout::decide
